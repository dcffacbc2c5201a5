/** Proves that an autosave neither replaces nor prunes the files of another storage, and continues those that it has loaded. */
import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { until } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager, type StorageOptions } from '@htkv/namespaces';
import { expect, onTestFinished, test } from 'vitest';

import { encodeNamespaces } from '../src/snapshots/namespace-snapshot.ts';
import { freshDirectory } from './fresh-directory.ts';

const FOREIGN = { code: 'NAMESPACES_AUTOSAVE_FOREIGN' };
const SMALL = { memoryBudget: 2 ** 20, ballastBytes: 0 };
const managerAutosave = { intervalMs: 1, filename: 'all' };
const task = { namespaceName: 'app', intervalMs: 1, filenamePattern: '{ns}' };
const create = (storage: StorageManager): Promise<unknown> =>
  storage.createNamespace('app', { shardCount: 1 });

function newData(kind: string): StorageOptions {
  if (kind === 'memory') return {};
  if (kind === 'dataDir') return { dataDir: freshDirectory(), engine: SMALL };
  const store = SingleNodeEngine.openSync({ dataDir: freshDirectory(), ...SMALL });
  onTestFinished(() => store.close());
  return { store };
}

/** Ends once every task has saved after `work`. */
async function run(
  options: StorageOptions,
  work?: (storage: StorageManager) => Promise<unknown>,
): Promise<void> {
  await using storage = await StorageManager.open(options);
  await work?.(storage);
  const states = (): (number | undefined)[] => {
    const { manager, namespaces } = storage.listRunningAutosaveTasks();
    return [manager ?? [], Object.values(namespaces)].flat().map(({ savedAt }) => savedAt);
  };
  for (let save = 0; save < 2; save += 1) {
    const before = states();
    await until(() => states().every((savedAt, index) => savedAt !== before[index]));
  }
}

test.for(['dataDir', 'store'])(
  'a new %s is refused until it has loaded the file of managerAutosave',
  async (kind) => {
    const snapshotDir = freshDirectory();
    const [first, second] = [
      { ...newData(kind), snapshotDir },
      { ...newData(kind), snapshotDir },
    ];
    await run({ ...first, managerAutosave }, create);
    await run({ ...first, managerAutosave }, (storage) =>
      storage.deleteNamespace('app').then(() => create(storage)),
    );
    const bytes = readFileSync(join(snapshotDir, 'all'));
    await expect(run({ ...second, managerAutosave })).rejects.toMatchObject(FOREIGN);
    expect(readFileSync(join(snapshotDir, 'all'))).toEqual(bytes);
    await run(second, (storage) => storage.loadAll('all'));
    await run({ ...second, managerAutosave });
    await expect(run({ ...first, managerAutosave })).rejects.toMatchObject(FOREIGN);
  },
);

test.for(['memory', 'dataDir'])(
  'a namespace in a new %s is loaded from its file, and not created over it',
  async (kind) => {
    const snapshotDir = freshDirectory();
    const fresh = (): StorageOptions => ({ ...newData(kind), snapshotDir, namespaceAutosave: [task] });
    await run(fresh(), (storage) => create(storage).then(() => storage.saveAll('older')));
    await run(fresh(), (storage) => storage.loadNamespace('app'));
    await expect(run(fresh(), create)).rejects.toMatchObject(FOREIGN);
    await expect(run(fresh(), (storage) => storage.loadAll('older'))).rejects.toMatchObject(FOREIGN);
    await using late = await StorageManager.open({ ...newData(kind), snapshotDir });
    await create(late);
    await expect(late.addNamespaceAutosaveTask(task)).rejects.toMatchObject(FOREIGN);
  },
);

test.for(['before', 'after'])(
  'a directory that was copied %s the first autosave neither replaces nor prunes later files',
  async (when) => {
    const [snapshotDir, dataDir, copyDir] = [freshDirectory(), freshDirectory(), freshDirectory()];
    const original = { dataDir, snapshotDir, engine: SMALL };
    const copy = { ...original, dataDir: copyDir };
    const namespaceAutosave = [{ ...task, filenamePattern: '{ns}-{ts}', keep: 1 }];
    await run({ ...original, ...(when === 'after' && { managerAutosave }) }, create);
    cpSync(dataDir, copyDir, { recursive: true });
    await run({ ...original, managerAutosave, namespaceAutosave });
    const names = readdirSync(snapshotDir);
    await run({ ...copy, namespaceAutosave });
    expect(readdirSync(snapshotDir)).toEqual(expect.arrayContaining(names));
    await expect(run({ ...copy, managerAutosave })).rejects.toMatchObject(FOREIGN);
    await run(original, (storage) => storage.saveAll('all'));
    await run({ ...original, managerAutosave });
    await run(copy, (storage) => storage.loadNamespace('all', 'app', { replace: true }));
    await run({ ...copy, managerAutosave });
    await expect(run({ ...original, managerAutosave })).rejects.toMatchObject(FOREIGN);
  },
);

test('a storage in memory continues the files of the one whose only copy it has loaded', async () => {
  const options = { snapshotDir: freshDirectory(), managerAutosave, namespaceAutosave: [task] };
  await run(options, create);
  await (await StorageManager.open({ ...options, namespaceAutosave: [] })).close();
  await expect(run(options)).resolves.toBeUndefined();
});

test('a copy of a closed directory is refused, and the original continues, also under a new name', async () => {
  const [folder, snapshotDir] = [freshDirectory(), freshDirectory()];
  const at = (name: string): StorageOptions => ({
    dataDir: join(folder, name),
    engine: SMALL,
    snapshotDir,
    managerAutosave,
  });
  await run(at('original'), create);
  cpSync(join(folder, 'original'), join(folder, 'copy'), { recursive: true });
  for (let start = 0; start < 2; start += 1) await expect(run(at('copy'))).rejects.toMatchObject(FOREIGN);
  await run(at('original'));
  renameSync(join(folder, 'original'), join(folder, 'renamed'));
  await expect(run(at('renamed'))).resolves.toBeUndefined();
});

test('a copy of the directory of a store is refused too', async () => {
  const [folder, snapshotDir] = [freshDirectory(), freshDirectory()];
  const runIn = async (name: string, work?: typeof create): Promise<void> => {
    await using store = await SingleNodeEngine.open({ dataDir: join(folder, name), ...SMALL });
    await run({ store, snapshotDir, managerAutosave }, work);
  };
  await runIn('original', create);
  cpSync(join(folder, 'original'), join(folder, 'copy'), { recursive: true });
  await expect(runIn('copy')).rejects.toMatchObject(FOREIGN);
  await expect(runIn('original')).resolves.toBeUndefined();
});

test('keep prunes only the files of its storage', async () => {
  const snapshotDir = freshDirectory();
  const options = { snapshotDir, namespaceAutosave: [{ ...task, filenamePattern: '{ns}-{ts}', keep: 1 }] };
  await run(options, create);
  const [first] = readdirSync(snapshotDir);
  await run(options, create);
  expect(readdirSync(snapshotDir).toSorted()).toEqual([first, expect.any(String)]);
});

test('a file that another storage puts in place is not replaced by a running task', async () => {
  const snapshotDir = freshDirectory();
  await using storage = await StorageManager.open({
    snapshotDir,
    namespaceAutosave: [{ ...task, intervalMs: 50 }],
  });
  await create(storage);
  await until(() => {
    writeFileSync(join(snapshotDir, 'app'), 'not ours');
    return storage.listRunningAutosaveTasks().namespaces['app']!.failure !== undefined;
  });
  expect(storage.listRunningAutosaveTasks().namespaces['app']!.failure).toMatchObject(FOREIGN);
});

test('a file of 0.9.0 belongs to a storage that already had its namespace', async () => {
  const snapshotDir = freshDirectory();
  const saved = { name: 'app', config: { maxKeys: 0, maxValueSize: 0, shardCount: 1 }, entries: () => [] };
  writeFileSync(join(snapshotDir, 'all'), Buffer.concat([...encodeNamespaces([saved], 0)]));
  const [old, lost] = [
    { ...newData('dataDir'), snapshotDir },
    { ...newData('dataDir'), snapshotDir },
  ];
  await expect(run({ ...lost, managerAutosave })).rejects.toMatchObject(FOREIGN);
  await run(lost, create);
  await expect(run({ ...lost, managerAutosave })).rejects.toMatchObject(FOREIGN);
  await run(old, create);
  await expect(run({ ...old, managerAutosave })).resolves.toBeUndefined();
});
