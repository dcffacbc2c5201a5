/** The request for an entry as another node stores it, to replace a damaged record. */
import type { Entry } from '@htkv/engine';
import { isDamage } from '@htkv/engine/internal';
import { joinBytes } from '@htkv/state';

import { decodeJson, encodeJson } from '../log/json-message.ts';
import { MESSAGE_BYTES_MAX, timeoutFor } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { COMMIT_BYTES_MAX } from '../replica/check-commit.ts';

interface Question {
  /** The responding node first applies the log up to here. */
  readonly index: number;
  readonly system?: true | undefined;
}

interface Response {
  readonly index: number;
  /** Undefined if the node has no entry that it can send. */
  readonly head?: Omit<Entry, 'value'>;
}

/** A message is a line of JSON, and then the key or the value. */
const LINE_END = Uint8Array.of(10);
const CATCH_UP_MS = 1_000;

export function serveEntries({ name, log, replica, follower, tasks }: ClusterNode): void {
  log.serve(`entry.${name}`, async (request) => {
    const [question, key] = decodeMessage(request);
    const { index, system } = question as Question;
    const hasReached = await follower.reach(index, tasks.now() + CATCH_UP_MS);
    tasks.throwIfStopped();
    try {
      const entry = hasReached ? replica.keySpace(system).getHeld(key) : undefined;
      if (entry !== undefined && entry.value.length <= COMMIT_BYTES_MAX && !replica.isRolledBack) {
        const { value, ...head } = entry;
        return encodeMessage({ index: replica.index, head }, value);
      }
    } catch (error) {
      if (!isDamage(error)) throw error;
    }
    return encodeMessage({ index: 0 }, new Uint8Array());
  });
}

/** The entry that `source` has at the record `index`, which this node may have yet to apply. Undefined if it sends none. */
export async function askForEntry(
  { log, replica, tasks }: ClusterNode,
  source: string,
  key: Uint8Array,
  system: true | undefined,
): Promise<{ readonly index: number; readonly entry: Entry } | undefined> {
  const request = encodeMessage({ index: replica.index, system }, key);
  const asked = log.ask(`entry.${source}`, request, timeoutFor(MESSAGE_BYTES_MAX));
  const bytes = await tasks.unlessStopped(asked.catch(() => undefined));
  if (bytes === undefined) return undefined;
  const [response, value] = decodeMessage(bytes);
  const { index, head } = response as Response;
  return head && { index, entry: { ...head, value } };
}

function encodeMessage(line: Question | Response, rest: Uint8Array): Uint8Array {
  return joinBytes(joinBytes(encodeJson(line), LINE_END), rest);
}

function decodeMessage(bytes: Uint8Array): [line: unknown, rest: Uint8Array] {
  const end = bytes.indexOf(LINE_END[0]!);
  return [decodeJson(bytes.subarray(0, end)), new Uint8Array(bytes.subarray(end + 1))];
}
