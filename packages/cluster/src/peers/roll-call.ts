/** The roll call: any node asks all others what they have on disk. A missing response only delays things. */
import { decodeJson, encodeJson } from '../log/json-message.ts';
import type { Log } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Loss } from '../replica/system-records.ts';
import { PROTOCOL } from './protocol.ts';

/** A checksum of a replica's contents at a record of the log. */
export interface Digest {
  readonly index: number;
  readonly checksum: number;
}

/** What other parts of a node add to its report. */
export interface ReportDetails {
  /** The oldest index from which a node continues that is installing a snapshot of this one. */
  readonly transferIndex?: number | undefined;
  /** The version of the member list for which the node has all values of its shards on disk. */
  readonly whole?: number | undefined;
  readonly valuesElsewhere: number;
  readonly shortage?: 'disk' | 'engine' | undefined;
  readonly valuesMissing: number;
  /** The names in the member list that `whole` refers to. */
  readonly members?: readonly string[] | undefined;
  readonly isDamaged: boolean;
  readonly digest?: Digest | undefined;
  /** The damage for which the node's next record waits. */
  readonly blockedBy?: Loss | undefined;
}

export interface NodeReport extends ReportDetails {
  readonly node: string;
  /** Absent for `FIRST_PROTOCOL`. */
  readonly protocol?: number;
  /** The log index of the node's last mark, which is on disk. */
  readonly index: number;
  readonly position: number;
  readonly lastLoss?: Loss | undefined;
  /** The node's chain at the index of the question, if it knows that. */
  readonly chain?: number | undefined;
}

interface Question {
  readonly index: number;
}

const SUBJECT = 'roll';
/** Nodes of 0.9.0 require these of every member. Delete them in the release after 0.10.0. */
const FLAGS = { knowsClockReset: true, knowsLeases: true };
const ROLL_CALL_MS = 1_000;
/** How long a node waits to reach the index of the question, before it reports what it has. */
const CATCH_UP_MS = 300;

export function serveRollCall(node: ClusterNode, details: () => ReportDetails): void {
  const { name, log, replica, follower, tasks } = node;
  log.serve(SUBJECT, async (request) => {
    const question = decodeJson(request) as Question;
    await follower.reach(question.index, tasks.now() + CATCH_UP_MS);
    tasks.throwIfStopped();
    const { index, position, lastLoss } = replica.mark;
    const report: NodeReport = {
      ...details(),
      ...FLAGS,
      node: name,
      protocol: PROTOCOL,
      index,
      position,
      lastLoss,
      chain: replica.chains.at(question.index),
    };
    await replica.engine.durable(position);
    tasks.throwIfStopped();
    return encodeJson(report);
  });
}

/**
 * The reports of the nodes that respond within a second, each once. They first try to reach `index`. The call ends early once
 * all of `expected` have responded.
 */
export async function rollCall(log: Log, index: number, expected?: readonly string[]): Promise<NodeReport[]> {
  const reports = new Map<string, NodeReport>();
  const receive = (response: Uint8Array): boolean => {
    const report = decodeJson(response) as NodeReport;
    reports.set(report.node, report);
    return expected?.every((node) => reports.has(node)) ?? false;
  };
  await log.askAll(SUBJECT, encodeJson({ index } satisfies Question), ROLL_CALL_MS, receive).catch(() => {});
  return [...reports.values()];
}
