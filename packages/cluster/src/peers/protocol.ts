/**
 * Nodes of two releases must apply the log alike. Each reports its number in the roll call, and the member list has the lowest among
 * the members. A new kind of record is written only once that has risen, and a node below it stops.
 */
import { CodedError, type BatchCommand } from '@htkv/state';
import { atomicityOf } from '@htkv/state/internal';

/** That of a report or a member list without a number. */
export const FIRST_PROTOCOL = 1;
/** From this number on, the log may have batches in the default mode of an encoded command. */
const WITH_DEFAULT_MODE = 2;
/** Raise it with every change of the records, or of the rules that decide outcomes. */
export const PROTOCOL = 2;

/** The error for a batch that some member could not apply. */
export function refusalUnder(
  members: { readonly list: { readonly protocol: number } },
  batch: BatchCommand,
): CodedError | undefined {
  if (atomicityOf(batch) !== undefined || members.list.protocol >= WITH_DEFAULT_MODE) return undefined;
  return new CodedError(
    'ENGINE_UNSUPPORTED',
    'a batch with both conditions and versions requires the option atomic until all members of the cluster are upgraded; ' +
      'pass it, or upgrade and start all members',
  );
}

export function outdatedNode(name: string, protocol: number): CodedError {
  return new CodedError(
    'CLUSTER_OUTDATED_NODE',
    `the cluster requires protocol ${protocol}, but node ${name} has protocol ${PROTOCOL}; upgrade this node`,
  );
}
