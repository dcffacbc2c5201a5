/**
 * The record of a batch over several shards. Each of them gets one in the same commit as its own part, with the parts of all
 * others. So if a crash leaves the batch in one shard and not in another, opening the store finds there what is missing.
 *
 * ```
 * | run, 4 bytes | turn, 8 | layout, 4 | target version, 8 | number of shards, 2 |
 * per shard: | index, 2 | length, 4 | part: a command of `@htkv/state` |
 * ```
 *
 * A batch takes a slot, the name of its record. A slot is used again once its last batch is on disk in every shard; so a shard
 * that has a later turn in the slot has that batch too.
 */
import { Buffer } from 'node:buffer';

import { decodeCommand, encodeCommand, type SingleCommand } from '@htkv/state';
import { firstForm } from '@htkv/state/internal';

import { recordCorrupt } from '../base/failure.ts';
import { Layout } from '../placement/layout.ts';

export interface BatchRecord {
  /** The opening of the store in which it was written. */
  readonly run: number;
  /** Grows from batch to batch of a run. Batches that share a shard have their turns in its commit order. */
  readonly turn: number;
  /** The layout when the batch was written. */
  readonly layout: Layout;
  /** Whether it only moves keys, which changes nothing for users. */
  readonly isMove: boolean;
  /**
   * For a move: a version that wins over every earlier write of the target shard, and over no later one; 0 if
   * unknown.
   */
  readonly targetVersion: number;
  /** The parts of the other shards, by index; empty for the shard that has the record. */
  readonly parts: ReadonlyMap<number, Uint8Array>;
}

const HEADER_BYTES = 26;
const RUN = 0;
const TURN = 4;
const LAYOUT = 12;
const TARGET_VERSION = 16;
const SHARDS = 24;
/** The bit that marks a move, in the word of the layout. */
const MOVE_BIT = 0x80000000;
const PART_HEADER_BYTES = 6;

/** The part of a shard that already has its part, or needs none. */
export const NO_PART: Uint8Array = new Uint8Array(0);

export function encodePart(commands: readonly SingleCommand[]): Uint8Array {
  return encodeCommand({ type: 'batch', commands });
}

export function decodePart(part: Uint8Array): readonly SingleCommand[] {
  const command = decodeCommand(part);
  return command.type === 'batch' ? command.commands : [command];
}

/** Encodes the record for the shard `home`, whose own part is left out. */
export function encodeBatchRecord(
  { run, turn, layout, isMove, targetVersion, parts }: BatchRecord,
  home: number,
): Uint8Array {
  let length = HEADER_BYTES;
  for (const [shard, part] of parts) length += PART_HEADER_BYTES + (shard === home ? 0 : part.length);
  const bytes = Buffer.allocUnsafe(length);
  const view = new DataView(bytes.buffer, bytes.byteOffset, length);
  view.setUint32(RUN, run);
  view.setFloat64(TURN, turn);
  view.setUint32(LAYOUT, isMove ? layout.word + MOVE_BIT : layout.word);
  view.setFloat64(TARGET_VERSION, targetVersion);
  view.setUint16(SHARDS, parts.size);
  let at = HEADER_BYTES;
  for (const [shard, whole] of parts) {
    const part = shard === home ? NO_PART : whole;
    view.setUint16(at, shard);
    view.setUint32(at + 2, part.length);
    bytes.set(part, at + PART_HEADER_BYTES);
    at += PART_HEADER_BYTES + part.length;
  }
  return bytes;
}

/** Throws `SHARDING_RECORD_CORRUPT` or `STATE_RECORD_UNSUPPORTED`. The parts are views of `bytes`. */
export function decodeBatchRecord(bytes: Uint8Array): BatchRecord {
  firstForm(bytes, 'the record of a batch');
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (bytes.length < HEADER_BYTES) throw recordCorrupt('the record of a cross-shard batch');
  const parts = new Map<number, Uint8Array>();
  let at = HEADER_BYTES;
  for (let left = view.getUint16(SHARDS); left > 0; left -= 1) {
    if (at + PART_HEADER_BYTES > bytes.length) throw recordCorrupt('the record of a cross-shard batch');
    const end = at + PART_HEADER_BYTES + view.getUint32(at + 2);
    if (end > bytes.length) throw recordCorrupt('the record of a cross-shard batch');
    parts.set(view.getUint16(at), bytes.subarray(at + PART_HEADER_BYTES, end));
    at = end;
  }
  if (at !== bytes.length) throw recordCorrupt('the record of a cross-shard batch');
  const word = view.getUint32(LAYOUT);
  const isMove = word >= MOVE_BIT;
  const layout = new Layout(isMove ? word - MOVE_BIT : word);
  const targetVersion = view.getFloat64(TARGET_VERSION);
  return { run: view.getUint32(RUN), turn: view.getFloat64(TURN), layout, isMove, targetVersion, parts };
}
