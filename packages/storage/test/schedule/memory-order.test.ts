/**
 * Proves that a reader who takes no lock is not misled on a processor that reorders: whatever a writer evicts
 * and overwrites, the reader has the old bytes, or sees that it has to read again. And that each fence is
 * needed: without it there is an order in which the reader is misled.
 */
import { expect, test } from 'vitest';

import type { ControlBlock } from '../../src/threads/control-block.ts';
import type { HashIndex } from '../../src/index/hash/hash-index.ts';
import type { PageRing } from '../../src/segment/page-ring.ts';
import type { BatchSeqlock } from '../../src/threads/batch-seqlock.ts';
import { ADDRESSES } from '../default-addresses.ts';
import { alteredSource, type Change } from './altered-source.ts';
import { loadSteppableText, type SteppableMethods } from './load-steppable.ts';
import { OTHER_PROCESSOR, RecordedMemory, wrongRead } from './reorderings.ts';
import { stepper, type Steps } from './stepper.ts';
import { SMALLER_INDEX } from './table-reuse-scenarios.ts';

function settle<T>(steps: Steps<T> | T): T {
  return stepper.settle(steps);
}

/** Changes to the sources, by their paths in `src`. */
type Changes = Readonly<Record<string, readonly Change[]>>;

async function load(changes: Changes): Promise<Record<string, new (...values: unknown[]) => unknown>> {
  const altered = { ...changes, 'threads/memory-order.ts': [OTHER_PROCESSOR] };
  const sources = Object.entries(altered).map(([path, each]) =>
    alteredSource(new URL(`../../src/${path}`, import.meta.url), each),
  );
  return Object.assign({}, ...(await loadSteppableText(sources))) as Awaited<ReturnType<typeof load>>;
}

/** A page leaves, and the next one gets its frame, while a reader copies a word of it. */
async function pageLeaves(...changes: readonly Change[]): Promise<string | undefined> {
  const loaded = await load({ 'segment/page-ring.ts': changes });
  const memory = new RecordedMemory();
  const control = {
    addresses: ADDRESSES,
    words: memory.array('control', new Int32Array(64)),
    pageOrder: memory.array('order', new Int32Array(2)),
    pageUses: new Int32Array(2),
  };
  const pageLog2 = 6;
  const table = memory.array('table', new Int32Array(8));
  const frames = new SharedArrayBuffer(2 << pageLog2);
  const ring = new loaded['PageRing']!(frames, table, pageLog2, control) as SteppableMethods<PageRing>;
  Reflect.set(ring, 'words', memory.array('frames', new Int32Array(frames)));
  const addressOfPage = (page: number): number => page << (pageLog2 - 4);
  memory.record(() => {
    for (const page of [1, 2]) settle(ring.enter(addressOfPage(page)));
    ring.words[0] = 7;
  });

  const reader = memory.record(() => {
    const { evictions } = ring;
    const at = settle(ring.find(addressOfPage(1)));
    expect(ring.words[at / 4]).toBe(7);
    expect(settle(ring.isAt(addressOfPage(1), at, evictions))).toBe(true);
  });
  const writer = memory.record(() => {
    settle(ring.evict(1, () => true));
    settle(ring.enter(addressOfPage(3)));
  });
  return wrongRead(writer, reader, (word) => word.startsWith('frames'));
}

/** A transition is published, and the next one staged, while a reader looks at a field. */
async function fieldChanges(isLeading: boolean, ...changes: readonly Change[]): Promise<string | undefined> {
  const loaded = await load({ 'threads/control-block.ts': changes });
  const memory = new RecordedMemory();
  const values = memory.array('values', new Float64Array(6));
  const flips = memory.array('flips', new Int32Array(1));
  const block = new loaded['ControlBlock']!(values, flips, 0, 2) as SteppableMethods<ControlBlock>;
  memory.record(() => settle(block.set(0, 1)));
  const stage = (value: number): void => {
    if (isLeading) settle(block.stageLeading());
    settle(block.stage(0, value));
  };
  const reader = memory.record(() => expect(settle(block.peek(0))).toBe(1));
  const writer = memory.record(() => {
    stage(2);
    settle(block.publish());
    stage(3);
  });
  return wrongRead(writer, reader, (word) => word.startsWith('values'));
}

/** Records are rolled back and overwritten, and the next batch begins, while a reader passes over what is pending. */
async function batchIsRolledBack(...changes: readonly Change[]): Promise<string | undefined> {
  const loaded = await load({ 'threads/batch-seqlock.ts': changes });
  const memory = new RecordedMemory();
  const seqlock = new loaded['BatchSeqlock']!({
    words: memory.array('control', new Int32Array(64)),
    publicationFirst: memory.array('first', new Float64Array(1)),
  }) as SteppableMethods<BatchSeqlock>;
  const log = memory.array('log', Int32Array.of(7));
  memory.record(() => settle(seqlock.begin(5)));
  const reader = memory.record(() => {
    const { version } = seqlock;
    expect(settle(seqlock.hides(5))).toBe(true);
    expect(log[0]).toBe(7);
    expect(settle(seqlock.isAt(version))).toBe(true);
  });
  const writer = memory.record(() => {
    settle(seqlock.end());
    log[0] = 0;
    settle(seqlock.begin(9));
  });
  return wrongRead(writer, reader, (word) => /log|first/.test(word));
}

/** The table that a reader is in is left, and its region cleared for another one. */
async function tableIsCleared(...changes: readonly Change[]): Promise<string | undefined> {
  const loaded = await load({
    ...Object.fromEntries(
      Object.entries(SMALLER_INDEX).map(([name, each]) => [`index/hash/${name}.ts`, each]),
    ),
    'index/hash/table-space.ts': [...SMALLER_INDEX['table-space'], ...changes],
  });
  const memory = new RecordedMemory();
  const tables = {
    words: memory.array('words', new Int32Array(512)),
    first: memory.array('cells', new Int32Array(32)),
    second: memory.array('cells of the second place', new Int32Array(32)),
  };
  const index = new loaded['HashIndex']!(tables, 0.25, () => 2) as SteppableMethods<HashIndex>;
  const absent = { matches: (): boolean => false };
  const insert = (from: number, count: number): void => {
    for (let key = from; key < from + count; key += 1) {
      settle(index.insert(key * 4096 + (key % 16), 1, absent));
      settle(index.replace(key * 4096 + (key % 16), 1, 0));
    }
  };
  const hash = 4096 + 5;
  memory.record(() => {
    settle(index.insert(hash, 9, absent));
    insert(2, 5);
  });
  const reader = memory.record(() => expect(settle(index.holds(hash, 9))).toBe(true));
  const writer = memory.record(() => insert(100, 9));
  const isCell = (word: string): boolean => word.startsWith('cells');
  // What has moved is looked for in the next table; what is cleared is not.
  return wrongRead(writer, reader, isCell, (found) => found === 0);
}

test('a reader does not take the next page of a frame for the one that it reads', async () => {
  expect(await pageLeaves()).toBeUndefined();
});

test.for([true, false])(
  'a reader finds no field that is not published; leading fields: %s',
  async (isLeading) => {
    expect(await fieldChanges(isLeading)).toBeUndefined();
  },
);

test('a reader does not take what is written over a record for the record', async () => {
  expect(await batchIsRolledBack()).toBeUndefined();
});

test('a reader does not take a cleared table for one without its key', async () => {
  expect(await tableIsCleared()).toBeUndefined();
});

const WITHOUT: Change = ['      fence();\n', ''];
const READ_AGAIN = '      if (Atomics.load(this.#flips, this.#flipsAt) === before) return value;';

test.for<[name: string, play: () => Promise<string | undefined>]>([
  ['before a frame is used again', () => pageLeaves(WITHOUT)],
  [
    'before a reader asks whether the page was there',
    () =>
      pageLeaves(['    fence();\n    if (Atomics.load(this.#counts', '    if (Atomics.load(this.#counts']),
  ],
  [
    'behind a transition',
    () => fieldChanges(false, ['    fence();\n    return after;', '    return after;']),
  ],
  [
    'behind a transition of leading fields',
    () => fieldChanges(true, ['    fence();\n    return after;', '    return after;']),
  ],
  [
    'before a reader looks whether there was a transition',
    () => fieldChanges(false, [`      fence();\n${READ_AGAIN}`, READ_AGAIN]),
  ],
  ['behind what is rolled back', () => batchIsRolledBack(['1);\n    fence();', '1);'])],
  [
    'before a reader asks whether anything was',
    () => batchIsRolledBack(['    fence();\n    return', '    return']),
  ],
])('without the fence %s a reader is misled', async ([, play]) => {
  expect(await play()).toMatch(/reader loads/);
});

test('a table that is cleared before the counter changes misleads readers', async () => {
  expect(await tableIsCleared(['    Atomics.add(words, taken, 1);\n', ''])).toMatch(/reader loads/);
});
