/** Checks a commit, and turns it into the items that the database takes. */
import { createHash } from 'node:crypto';

import { type BatchCommand, CodedError, type SingleCommand } from '@htkv/state';
import { atomicityOf, ArgumentRangeError } from '@htkv/state/internal';
import { keyBytes, type CommitOptions, type RangeContent } from '@htkv/store';
import { checkRange, unsupported } from '@htkv/store/internal';

import { COMMIT_BYTES_MAX, ITEM_BYTES, KEY_BYTES_MAX, VALUE_BYTES_MAX, VERSION_MAX } from '../base/limits.ts';
import {
  spanOf,
  storedKey,
  SYSTEM_KEYS,
  writeBigint,
  type Space,
  type Span,
  type StoredKey,
} from '../base/wire.ts';
import { FLAGS } from '../schema/terms.ts';

/** A command, or the condition on a key. It owns its bytes. */
export interface KeyItem {
  readonly flags: number;
  readonly key: StoredKey;
  /** The version that the key must have. */
  readonly expected: number | undefined;
  readonly value?: Buffer | undefined;
  readonly version?: number | undefined;
  readonly timestamp?: number | undefined;
  readonly expiry?: number | undefined;
}

export interface RangeItem {
  readonly span: Span;
  readonly keyCount: number;
  readonly digest: Buffer;
}

export interface CommitPlan {
  readonly conditions: readonly KeyItem[];
  readonly ranges: readonly RangeItem[];
  readonly commands: readonly KeyItem[];
  readonly isAllOrNothing: boolean;
  readonly bytes: number;
}

export const EMPTY_PLAN: CommitPlan = {
  conditions: [],
  ranges: [],
  commands: [],
  isAllOrNothing: false,
  bytes: 0,
};

/** `ttl` replaces the expiry times of the commands. Throws whatever would make the database refuse a whole group. */
export function planCommit(
  space: Space,
  batch: BatchCommand,
  options: CommitOptions,
  ttl?: number,
): CommitPlan {
  const ranges = (options.ranges ?? []).map((range) => rangeItem(space, range));
  const commands = batch.commands.map((command) => commandItem(space, command, ttl));
  const conditions = (batch.conditions ?? []).map(({ key, version, system }) => ({
    flags: FLAGS.condition,
    key: storedKey(system ? SYSTEM_KEYS : space, key),
    expected: version,
  }));
  let bytes = ITEM_BYTES * (ranges.length + commands.length + conditions.length);
  for (const { key, value } of commands) bytes += key.length + (value?.length ?? 0);
  for (const { key } of conditions) bytes += key.length;
  for (const { span } of ranges) bytes += span[0].length + span[1].length;
  if (bytes > COMMIT_BYTES_MAX)
    throw new CodedError(
      'STORAGE_BATCH_TOO_LARGE',
      `in PostgreSQL, a commit is limited to ${COMMIT_BYTES_MAX} bytes, counting ${ITEM_BYTES} more for each key ` +
        `that it reads or writes; this one has ${bytes}. Split it into smaller commits`,
    );
  return { conditions, ranges, commands, isAllOrNothing: atomicityOf(batch) === 'allOrNothing', bytes };
}

function commandItem(space: Space, command: SingleCommand, ttl: number | undefined): KeyItem {
  const { version, timestamp, ifVersion: expected } = command;
  const key = storedKey(command.system ? SYSTEM_KEYS : space, command.key);
  let flags = command.ifPresent === true ? FLAGS.ifPresent : 0;
  if ((version ?? 0) > VERSION_MAX)
    throw new ArgumentRangeError(
      `in PostgreSQL, a version must be at most ${VERSION_MAX}, received ${version}`,
    );
  // A delete without a version writes nothing unless the key exists.
  if (command.key.length > KEY_BYTES_MAX && (command.type === 'set' || version !== undefined))
    throw tooLong('a key or an index entry', KEY_BYTES_MAX, command.key, 'shorten it, or use a hash of it');
  if (command.type === 'delete')
    return {
      flags: flags | FLAGS.delete,
      key,
      expected,
      value: undefined,
      version,
      timestamp,
      expiry: undefined,
    };
  if (command.move !== undefined) throw unsupported('a cold tier');
  if (command.value.length > VALUE_BYTES_MAX)
    throw tooLong('a value', VALUE_BYTES_MAX, command.value, 'split it, or keep it in an object store');
  flags |= FLAGS.set | (command.ifAbsent === true ? FLAGS.ifAbsent : 0) | (ttl === undefined ? 0 : FLAGS.ttl);
  const expiry = ttl === undefined ? command.expiresAt : Math.min(Math.ceil(ttl), Number.MAX_SAFE_INTEGER);
  return { flags, key, expected, value: Buffer.from(command.value), version, timestamp, expiry };
}

/** The digest is that of `htkv_range_holds`; the one of the state machine would be slow to compute in SQL. */
function rangeItem(space: Space, { versions, ...bounds }: RangeContent): RangeItem {
  const content = versions
    .map(([key, version]) => ({ key: storedKey(space, keyBytes(key)), version }))
    .toSorted((left, right) => (left.key < right.key ? -1 : 1));
  const bytes = Buffer.allocUnsafe(content.reduce((sum, { key }) => sum + 12 + key.length, 0));
  let offset = 0;
  for (const { key, version } of content) {
    offset = bytes.writeInt32BE(key.length, writeBigint(bytes, version, offset));
    offset += bytes.write(key, offset, 'latin1');
  }
  const digest = createHash('sha256').update(bytes).digest();
  return { span: spanOf(space, checkRange(bounds).keys), keyCount: content.length, digest };
}

function tooLong(what: string, bytesMax: number, found: Uint8Array, remedy: string): Error {
  return new ArgumentRangeError(
    `in PostgreSQL, ${what} must be at most ${bytesMax} bytes long, received ${found.length}; ${remedy}`,
  );
}
