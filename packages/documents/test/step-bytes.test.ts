/** Proves that each step of the calls that pass over a collection reads a bounded number of bytes, wherever its large documents are. */
import { collection } from '@htkv/documents';
import { DistantStore } from '@htkv/engine/testing';
import type { Entry, KvStore } from '@htkv/store';
import { describe, expect, test, vi } from 'vitest';

import { trialEngine, warningsOfTest } from './trial-engine.ts';

interface File {
  readonly id: number;
  readonly body: Uint8Array;
}

const LARGE_BYTES = 400_000;
const LARGE = 30;
const FILES = 330;
const BYTES_MAX = 4 * 2 ** 20 + 2 * LARGE_BYTES;

describe.for([
  ['local', 0],
  ['local', FILES - LARGE],
  ['distant', 0],
  ['distant', FILES - LARGE],
] as const)('in a %s store, with large documents from %d on', ([kind, firstLarge]) => {
  /** `read` counts the bytes that are read by key. A step begins to use them when it calls a function of the collection. */
  async function filled(isIndexed: boolean) {
    const engine = trialEngine();
    const store: KvStore = kind === 'local' ? engine : new DistantStore(engine);
    const read = { total: 0, unused: 0, most: 0 };
    const key = ({ id }: File): number => ((read.unused = 0), id);
    const rank = (file: File): number => key(file) * (-1) ** file.id;
    const open = (options: object = {}) => collection(store, 'files', { key, indexes: { rank }, ...options });
    const files = await open(isIndexed ? {} : { indexes: {} });
    for (let id = 0; id < FILES; id += 1) {
      const isLarge = id >= firstLarge && id < firstLarge + LARGE;
      await files.put({ id, body: new Uint8Array(isLarge ? LARGE_BYTES : 10) });
    }
    const method = kind === 'local' ? 'readEntry' : 'getEntry';
    const original = engine[method].bind(engine) as (key: unknown) => Entry | undefined;
    vi.spyOn(engine, method).mockImplementation((bytes: unknown) => {
      const entry = original(bytes);
      read.total += entry?.value.length ?? 0;
      read.most = Math.max(read.most, (read.unused += entry?.value.length ?? 0));
      return entry;
    });
    return { engine, files, open, read };
  }

  test.for([false, true])('clear; reverse: %s', async (reverse) => {
    const { engine, files, read } = await filled(true);
    const commit = vi.spyOn(engine, 'commit');
    expect(await files.clear({ reverse })).toBe(FILES);
    expect([await files.count(), await files.by.rank.count()]).toEqual([0, 0]);
    expect(read.most).toBeLessThan(BYTES_MAX);
    expect(commit.mock.calls.length).toBeGreaterThanOrEqual((LARGE * LARGE_BYTES) / BYTES_MAX);
  });

  test('a clear of small documents is one commit', async () => {
    const { engine, files } = await filled(true);
    const commit = vi.spyOn(engine, 'commit');
    const range = firstLarge === 0 ? { gte: LARGE } : { lt: firstLarge };
    expect([await files.clear(range), commit.mock.calls.length]).toEqual([FILES - LARGE, 1]);
  });

  test('a clear without indexes reads no documents', async () => {
    const { engine, files, read } = await filled(false);
    const [commit, range] = [vi.spyOn(engine, 'commit'), vi.spyOn(engine, 'fullEntries')];
    expect([await files.clear(), commit.mock.calls.length]).toEqual([FILES, 1]);
    // The distant store lists its keys by a range of entries.
    expect(range.mock.calls.length).toBe(Number(kind === 'distant'));
    expect(read.total).toBeLessThan(LARGE_BYTES);
  });

  test('a clear notices an index that another program has added', async () => {
    const { files, open } = await filled(false);
    const other = await open();
    await other.ready();
    await expect(files.clear()).rejects.toMatchObject({ code: 'DOCUMENTS_INDEX_UNKNOWN' });
    expect([await other.count(), await other.verify()]).toEqual([FILES, []]);
  });

  test('a build, verify and repair', async () => {
    const { open, read } = await filled(false);
    const files = await open();
    await files.ready();
    expect([await files.by.rank.count(), await files.verify(), await files.repair()]).toEqual([
      FILES,
      [],
      { repaired: 0, faults: [] },
    ]);
    expect(read.total).toBeGreaterThan(LARGE * LARGE_BYTES);
    expect(read.most).toBeLessThan(BYTES_MAX);
  });

  test('the owners of contested terms count too', async () => {
    const { open, read } = await filled(false);
    warningsOfTest();
    const isLast = (id: number): boolean => id >= FILES - LARGE;
    const of = ({ id }: File): number => ((read.unused = 0), isLast(id) ? FILES - 1 - id : id);
    const files = await open({ indexes: { twin: { of, unique: true } } });
    expect((await files.verify()).map((fault) => [fault.kind, fault.key])).toEqual(
      Array.from({ length: LARGE }, (_, at) => ['duplicate', FILES - LARGE + at]),
    );
    expect(read.most).toBeLessThan(BYTES_MAX);
  });

  test('a check, and a reencode that shrinks the documents', async () => {
    const { open, read } = await filled(true);
    const files = await open({
      version: 1,
      migrate: ({ id }: File): File => ({ id, body: new Uint8Array() }),
      unchangedIndexes: { version: 1, names: ['rank'] },
    });
    await files.ready();
    expect([await files.reencode(), await files.by.rank.count()]).toEqual([FILES, FILES]);
    expect(read.most).toBeLessThan(BYTES_MAX);
  });
});
