/** The system keys in which a replica keeps its part of the cluster's state. `docs/internals/format.md` lists them. */
import type { SingleInput } from '@htkv/engine';
import { startsWith } from '@htkv/state';
import { firstForm, joinBytes } from '@htkv/state/internal';
import { REPLICA_KEYS } from '@htkv/store/internal';

import { decodeJson, encodeJson } from '../log/json-message.ts';

/** The name of these system keys in `KvStore.system`. */
export const CLUSTER: string = REPLICA_KEYS.system;

/** How far the log is applied. Written in the same atomic unit as each entry. */
export interface Mark {
  /** The id of the log. */
  readonly id: string;
  readonly index: number;
  /** The highest time of any record up to `index`, since the last reset of the clock. */
  readonly time: number;
  /** The engine's sequence, the mark itself included. */
  readonly position: number;
  /** A checksum of all entries and their outcomes so far. */
  readonly chain: number;
  /** The index of the last reset of the clock. */
  readonly resetIndex?: number | undefined;
  /** The last record that was applied although no node had all its keys intact. */
  readonly lastLoss?: Loss | undefined;
}

/** A record of the log, and a digest of the damaged keys that it touches. */
export interface Loss {
  readonly index: number;
  readonly keys: string;
}

/** Whether a replica has applied the record of `loss` from its own copies, and so perhaps with other outcomes. */
export function hasMissed(
  { index, lastLoss }: Pick<Mark, 'index' | 'lastLoss'>,
  loss: Loss | undefined,
): boolean {
  return loss !== undefined && index >= loss.index && (lastLoss?.index ?? 0) < loss.index;
}

/** Begins every form but the first, and is followed by its number. */
const LATER_FORM = Uint8Array.of(0xff, 0x48, 0x54, 0x4b, 0x56);

export const MARK: string = REPLICA_KEYS.mark;
export const MEMBERS = 'members';
/** Holds the name of the node that ships the continuous backup. */
export const SHIPPER = 'shipper';

/** Holds the epoch and serial of the node's last applied entry. */
export function writerKey(node: string): string {
  return `writer/${node}`;
}

export function resultKey(requestId: string): string {
  return `result/${requestId}`;
}

export function setRecord(key: string, value: unknown, expiresAt?: number): SingleInput {
  return { type: 'set', system: CLUSTER, key, value: encodeJson(value), expiresAt };
}

export function setMark(mark: Mark): SingleInput {
  return setForm(MARK, mark, mark.resetIndex === undefined ? 1 : 2);
}

export function decodeMark(value: Uint8Array): Mark {
  return decodeForm(value, 2) as Mark;
}

/** As {@link setRecord}, but a release that does not know `form` refuses the value. */
export function setForm(key: string, value: unknown, form: number): SingleInput {
  if (form === 1) return setRecord(key, value);
  const header = joinBytes(LATER_FORM, Uint8Array.of(form));
  return { type: 'set', system: CLUSTER, key, value: joinBytes(header, encodeJson(value)) };
}

export function decodeForm(value: Uint8Array, formMax: number): unknown {
  const isKnown = startsWith(value, LATER_FORM) && value[LATER_FORM.length]! <= formMax;
  return decodeRecord(isKnown ? value.subarray(LATER_FORM.length + 1) : value);
}

/** Throws `STATE_RECORD_UNSUPPORTED` for what a later version has written. */
export function decodeRecord(value: Uint8Array): unknown {
  return decodeJson(firstForm(value, 'a system key of the cluster'));
}
