/**
 * The request for an entry as another node stores it, to replace a damaged record. A node that cannot apply the log, or that
 * waits to be refilled, responds too: if all nodes are damaged, it may have the only intact copy.
 */
import type { Entry } from '@htkv/engine';
import { isDamage } from '@htkv/engine/internal';
import { joinBytes } from '@htkv/state/internal';

import { decodeJson, encodeJson } from '../log/json-message.ts';
import { MESSAGE_BYTES_MAX, timeoutFor, type Log } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { COMMIT_BYTES_MAX } from '../replica/check-commit.ts';

/** An entry as it was after the record `index`. */
export interface EntryCopy {
  readonly index: number;
  readonly entry: Entry;
}

/** Reads a key of a replica; undefined if it has no entry that it can vouch for. */
export type ReplicaReader = (key: Uint8Array, system: true | undefined) => EntryCopy | undefined;

interface Question {
  /** The responding node first tries to apply the log up to here. */
  readonly index: number;
  readonly system?: true | undefined;
}

interface Response {
  readonly index: number;
  /** Undefined if the node has no entry that it can send. */
  readonly header?: Omit<Entry, 'value'>;
}

/** A message is a line of JSON, and then the key or the value. */
const LINE_END = Uint8Array.of(10);
const CATCH_UP_MS = 1_000;
const WAITING = 'waiting';
const WAITING_MS = 500;

export function serveEntries({ name, log, replica, follower, tasks }: ClusterNode): void {
  serve(log, name, async (index) => {
    if (!follower.isBlocked) await follower.reach(index, tasks.now() + CATCH_UP_MS);
    tasks.throwIfStopped();
    return (key, system) => {
      const entry = replica.keySpace(system).getHeld(key);
      return entry === undefined || replica.isRolledBack ? undefined : { index: replica.index, entry };
    };
  });
}

/**
 * Serves the entries of a replica that waits to be refilled and has applied the log up to `index`, for as long as `reader`
 * returns a reader.
 */
export function serveOldEntries(
  log: Log,
  name: string,
  index: number,
  reader: () => ReplicaReader | undefined,
): void {
  // A subscription cannot be ended, and a request whose handler rejects gets no response from it.
  const requireReader = (): ReplicaReader => {
    const read = reader();
    if (read === undefined)
      throw new Error('this node is replacing its replica, and no longer serves the old one');
    return read;
  };
  serve(log, name, async () => (key, system) => requireReader()(key, system));
  log.serve(WAITING, async (request) => {
    requireReader();
    const { before = Infinity } = decodeJson(request) as { readonly before?: number };
    if (index >= before)
      throw new Error(
        'this node cannot supply earlier values, because it has already applied the requested log record',
      );
    return encodeJson(name);
  });
}

/** The names of the nodes that wait to be refilled; with `before`, of those that have not applied that record. */
export async function waitingNodes({ log, tasks }: ClusterNode, before?: number): Promise<string[]> {
  const names: string[] = [];
  const receive = (name: Uint8Array): boolean => {
    names.push(decodeJson(name) as string);
    return false;
  };
  await tasks.unlessStopped(log.askAll(WAITING, encodeJson({ before }), WAITING_MS, receive).catch(() => {}));
  return names;
}

/** The entry that `source` has, which may be further in the log than this node, or less far. Undefined if it has none. */
export async function askForEntry(
  { log, replica, tasks }: ClusterNode,
  source: string,
  key: Uint8Array,
  system: true | undefined,
): Promise<EntryCopy | 'no response' | undefined> {
  const request = encodeMessage({ index: replica.index, system }, key);
  const asked = log.ask(`entry.${source}`, request, timeoutFor(MESSAGE_BYTES_MAX));
  const bytes = await tasks.unlessStopped(asked.catch(() => undefined));
  if (bytes === undefined) return 'no response';
  const [response, value] = decodeMessage(bytes);
  const { index, header } = response as Response;
  return header && { index, entry: { ...header, value } };
}

function serve(log: Log, name: string, readerAt: (index: number) => Promise<ReplicaReader>): void {
  log.serve(`entry.${name}`, async (request) => {
    const [question, key] = decodeMessage(request);
    const { index, system } = question as Question;
    const read = await readerAt(index);
    try {
      const copy = read(key, system);
      if (copy !== undefined && copy.entry.value.length <= COMMIT_BYTES_MAX) {
        const { value, ...header } = copy.entry;
        return encodeMessage({ index: copy.index, header }, value);
      }
    } catch (error) {
      if (!isDamage(error)) throw error;
    }
    return encodeMessage({ index: 0 }, new Uint8Array());
  });
}

function encodeMessage(line: Question | Response, rest: Uint8Array): Uint8Array {
  return joinBytes(joinBytes(encodeJson(line), LINE_END), rest);
}

function decodeMessage(bytes: Uint8Array): [line: unknown, rest: Uint8Array] {
  const end = bytes.indexOf(LINE_END[0]!);
  return [decodeJson(bytes.subarray(0, end)), new Uint8Array(bytes.subarray(end + 1))];
}
