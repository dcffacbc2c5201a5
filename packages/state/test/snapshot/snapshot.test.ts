/**
 * Proves that a snapshot holds a whole state and nothing else: whatever the state, however the bytes are
 * split into chunks, what is restored is equal in every record, and the same state has the same bytes. Also
 * that the checksum is CRC-32, and that memory is bounded on both sides.
 */

import { rejectionOf } from '@htkv/development/results';
import { scaled } from '@htkv/development/trials';
import { utf8 } from '@htkv/base';
import { crc32, toHex } from '@htkv/base/internal';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';

import type { Entry, Tombstone } from '../../src/command/entry.ts';
import { digestState } from '../../src/machine/digest.ts';
import { KvState } from '../../src/machine/kv-state.ts';
import { restoreSnapshot, type SnapshotSink } from '../../src/snapshot/restore-snapshot.ts';
import { serializeSnapshot } from '../../src/snapshot/serialize-snapshot.ts';
import { commandOrMove, SEED } from '../arbitraries.ts';
import { joined, pieces, restored, smallState, snapshotBytes, withValidChecksums } from './snapshot-bytes.ts';

const VALUE_BYTES = 300_000;
const everything = { tombstones: true };

describe('a state is restored', () => {
  test('whatever it holds, and however the bytes are split', async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.array(commandOrMove, { maxLength: 30 }),
        fc.array(fc.nat({ max: 5_000 }), { maxLength: 30 }),
        async (commands, cuts) => {
          const state = new KvState();
          for (const command of commands) state.apply(command);
          const bytes = snapshotBytes(state);
          const { state: copy, summary } = await restored(pieces(bytes, cuts));
          expect(digestState(copy, everything)).toBe(digestState(state, everything));
          expect([...copy.entries()]).toEqual([...state.entries()]);
          expect([...copy.tombstones()]).toEqual([...state.tombstones()]);
          expect([...copy.systemRecords()]).toEqual([...state.systemRecords()]);
          expect(summary.entriesDigest).toBe(digestState(state));
          expect(summary.entries).toBe(state.size);
          expect(summary.latestVersion).toBe(state.latestVersion());
          expect(snapshotBytes(copy)).toEqual(bytes);
        },
      ),
      { seed: SEED, numRuns: scaled(300) },
    );
  });

  test('with system keys, which set a feature bit, and which a sink without putSystem skips', async () => {
    const features = (state: KvState): number => snapshotBytes(state)[12]!;
    expect([features(new KvState()), features(smallState())]).toEqual([0, 1]);
    const keys: string[] = [];
    await restoreSnapshot([snapshotBytes(smallState())], { put: (key) => void keys.push(toHex(key)) });
    expect(keys).toEqual(['', 'gone', 'greeting', 'session'].map((key) => toHex(utf8(key))));
  });

  test('with tier pointers for offloaded values, which set a feature bit', async () => {
    const state = new KvState();
    const place = { value: utf8('place'), version: 1, timestamp: 1, outside: true } as const;
    state.insertSnapshot(utf8('a'), { value: utf8('here'), version: 1, timestamp: 1 });
    state.insertSnapshot(utf8('b'), place);
    state.insertSnapshot(utf8('c'), { ...place, expiresAt: 5 });
    const bytes = snapshotBytes(state);
    expect(bytes[12]).toBe(2);
    const { state: copy, summary } = await restored([bytes]);
    expect([...copy.entries()]).toEqual([...state.entries()]);
    expect(summary).toMatchObject({ entries: 3, valuesOutside: 2 });
    const unannounced = bytes.slice();
    unannounced[12] = 0;
    expect(await rejectionOf(restored([withValidChecksums(unannounced)]))).toBe('STATE_MALFORMED_SNAPSHOT');
  });

  test('byte by byte, and from a source that is asynchronous', async () => {
    const bytes = snapshotBytes(smallState());
    async function* slowly(): AsyncGenerator<Uint8Array> {
      for (const byte of bytes) {
        await Promise.resolve();
        yield Uint8Array.of(byte);
      }
    }
    const { state } = await restored(slowly());
    expect(digestState(state, everything)).toBe(digestState(smallState(), everything));
  });

  test('with a value of many blocks, and keys as long as they can be', async () => {
    const state = new KvState();
    const value = Uint8Array.from({ length: VALUE_BYTES }, (_, index) => index % 251);
    const keys = [1, 2, 3].map((first) => new Uint8Array(65_535).fill(first));
    for (const key of keys) state.insertSnapshot(key, { value, version: 1, timestamp: 1 });
    const chunks = [...serializeSnapshot(state)];
    expect(Math.max(...chunks.map((chunk) => chunk.length))).toBe(8 + 65_536);
    const { state: copy } = await restored(chunks);
    expect(copy.size).toBe(3);
    expect(copy.get(keys[2]!)).toEqual(value);
  });

  test('with its position, which the view does not know', async () => {
    const position = { lastSequence: 12, latestVersion: 99, takenAt: 1_700_000_000_000 };
    const bytes = snapshotBytes(smallState(), position);
    const { summary } = await restored([bytes]);
    expect(summary).toMatchObject({ ...position, entries: 3, tombstones: 1 });
    const written = serializeSnapshot(smallState(), position);
    let step = written.next();
    while (step.done !== true) step = written.next();
    expect(step.value).toEqual(summary);
  });

  test('when it is empty, and an empty chunk follows', async () => {
    const bytes = snapshotBytes(new KvState());
    expect(bytes.length).toBe(48 + 40);
    const { state, summary } = await restored([bytes, new Uint8Array(0)]);
    expect([state.size, summary.entries, summary.tombstones]).toEqual([0, 0, 0]);
  });
});

describe('the sink', () => {
  test('gets the position first and the summary last, and its promises are awaited', async () => {
    const calls: string[] = [];
    const sink: SnapshotSink = {
      begin: async ({ lastSequence }) => {
        await Promise.resolve();
        calls.push(`begin ${lastSequence}`);
      },
      put: async (key) => {
        calls.push(`put ${key.length}`);
        await Promise.resolve();
        calls.push('done');
      },
      finish: ({ entries }) => void calls.push(`finish ${entries}`),
    };
    await restoreSnapshot([snapshotBytes(smallState(), { lastSequence: 4 })], sink);
    const puts = [0, 4, 8, 7].flatMap((length) => [`put ${length}`, 'done']);
    expect(calls).toEqual(['begin 4', ...puts, 'finish 3']);
  });

  test('owns what it is given', async () => {
    const keys: Uint8Array[] = [];
    const records: (Entry | Tombstone)[] = [];
    const bytes = snapshotBytes(smallState());
    await restoreSnapshot([bytes], {
      put: (key, record) => {
        keys.push(key.slice());
        records.push(record);
        key.fill(0xff);
      },
    });
    bytes.fill(0);
    expect(keys.map((key) => toHex(key))).toEqual(
      ['', 'gone', 'greeting', 'session'].map((key) => toHex(utf8(key))),
    );
    expect((records[2] as Entry).value).toEqual(utf8('hello'));
  });

  test('is not finished after a truncated snapshot, and its own failure is passed on', async () => {
    const bytes = snapshotBytes(smallState());
    let isFinished = false;
    const cut = restoreSnapshot([bytes.subarray(0, -1)], {
      put: () => undefined,
      finish: () => {
        isFinished = true;
      },
    });
    expect(await rejectionOf(cut)).toBe('STATE_MALFORMED_SNAPSHOT');
    expect(isFinished).toBe(false);
    const failure = new Error('full');
    const failed = restoreSnapshot([bytes], { put: () => Promise.reject(failure) });
    await expect(failed).rejects.toBe(failure);
  });

  test('a chunk that is not a Uint8Array is an argument error', async () => {
    const chunks = ['text'] as unknown as Uint8Array[];
    expect(await rejectionOf(restored(chunks))).toBe('VALIDATION_TYPE');
  });
});

test('a record that is newer than the latest version is not written', () => {
  expect(() => snapshotBytes(smallState(), { latestVersion: 4 })).toThrow(RangeError);
});

test('the checksum is CRC-32', () => {
  expect(crc32(utf8('123456789'))).toBe(0xcbf4_3926);
  expect(crc32(utf8('56789'), crc32(utf8('1234')))).toBe(0xcbf4_3926);
  expect(crc32(new Uint8Array(0), 7)).toBe(7);
});

test('a large state streams through little memory', async () => {
  // The view generates its records, so the state is never in memory.
  const count = 2_000;
  const value = new Uint8Array(VALUE_BYTES / 10).fill(7);
  function* entries(): Generator<[Uint8Array, Entry]> {
    for (let index = 0; index < count; index += 1) {
      yield [utf8(String(index).padStart(6, '0')), { value, version: index + 1, timestamp: index }];
    }
  }
  const source = { entries, tombstones: () => [], latestVersion: () => count };
  let inFlight = 0;
  let most = 0;
  let total = 0;
  function* counted(): Generator<Uint8Array> {
    for (const chunk of serializeSnapshot(source)) {
      inFlight += chunk.length;
      total += chunk.length;
      most = Math.max(most, inFlight);
      yield chunk;
    }
  }
  const { entries: restoredEntries } = await restoreSnapshot(counted(), {
    put: (key, record) => {
      inFlight -= 32 + key.length + (record as Entry).value.length;
    },
  });
  expect(restoredEntries).toBe(count);
  expect(total).toBeGreaterThan(60_000_000);
  // Bytes serialized but not yet passed to the sink, including the framing of all blocks.
  expect(most).toBeLessThan(65_544 + 30_000 + 8 * Math.ceil(total / 65_536) + 48);
});

test('the bytes are those of the state, not of its history', () => {
  const [one, other] = [new KvState(), new KvState()];
  const set = { type: 'set', key: utf8('k'), value: utf8('v'), version: 9, timestamp: 5 } as const;
  one.apply({ ...set, version: 8 });
  one.apply(set);
  other.apply(set);
  expect(joined([...serializeSnapshot(one)])).toEqual(joined([...serializeSnapshot(other)]));
});
