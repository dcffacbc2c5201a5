/** Opens stores read-only for a command that prints as it reads, and so cannot start again. Only the opening is repeated. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

import {
  CodedError,
  nodeEnvironment,
  SingleNodeEngine,
  type Environment,
  type StoreConfig,
} from '@htkv/engine';

import { toleratesDamage } from './damage-tolerance.ts';
import { HeldFiles } from './held-files.ts';

/** An opening fails if the writer changed its manifest just while the files were captured. */
const OPENINGS_MAX = 10;
/** Captures of several stores that look for an instant without a write. */
const CAPTURES_MAX = 1000;

/** Runs `use` once on the store in `dataDir` as it is now, whatever a writer does meanwhile. Its time stands still too. */
export function holdStore<Result>(
  dataDir: string,
  use: (engine: SingleNodeEngine) => Result | Promise<Result>,
  config: StoreConfig = {},
): Promise<Result> {
  return holdStores(
    () => [dataDir],
    ([engine]) => use(engine!),
    config,
  );
}

/** The same for several stores, as of one moment. Rejects with `STORAGE_LOCKED` if they are written without any pause. */
export async function holdStores<Result>(
  listStores: () => readonly string[],
  use: (engines: readonly SingleNodeEngine[]) => Result | Promise<Result>,
  config: StoreConfig,
  files: HeldFiles = new HeldFiles(),
): Promise<Result> {
  const environment = { ...nodeEnvironment(), fileSystem: files.fileSystem };
  const isTolerant = config.tolerateDamage === true || toleratesDamage();
  const engines: SingleNodeEngine[] = [];
  const closeAll = (): void => engines.splice(0).forEach((engine) => engine.closeSync());
  const openAll = async (stores: readonly string[], tolerateDamage: boolean): Promise<void> => {
    closeAll();
    const now = Date.now();
    const reading = { ...config, tolerateDamage, readOnly: true, createIfMissing: false, clock: () => now };
    for (const dataDir of stores)
      engines.push(await SingleNodeEngine.open({ ...reading, dataDir }, environment));
  };
  try {
    let moment = captureAll(files, listStores);
    // At first no damage is tolerated, since a bad capture looks like damage.
    for (let attempt = 1; ; attempt += 1) {
      try {
        await openAll(moment.stores, false);
        break;
      } catch (error) {
        const failed = moment;
        moment = captureAll(files, listStores);
        if (moment.state !== failed.state && attempt < OPENINGS_MAX) continue;
        if (isTolerant) break;
        throw error;
      }
    }
    if (isTolerant) await openAll(moment.stores, true);
    return await use(engines);
  } finally {
    closeAll();
    files.release();
  }
}

/** Runs `use` once on the files of stores as they are now; on the directories themselves if a store does not open. */
export async function holdFiles<Result>(
  stores: readonly string[],
  use: (environment: Environment) => Promise<Result>,
): Promise<Result> {
  const machine = nodeEnvironment();
  if (!stores.some((store) => existsSync(join(store, 'LOCK')))) return use(machine);
  const files = new HeldFiles();
  let result: Promise<Result> | undefined;
  const useHeld = (): Promise<Result> => (result = use({ ...machine, fileSystem: files.fileSystem }));
  // Opening distinguishes a good capture from one that a writer has disturbed.
  return holdStores(() => stores, useHeld, { memoryBudget: 2 ** 20 }, files).catch(
    () => result ?? use(machine),
  );
}

/** A double collect: if no store has changed between two captures, all had that state at once. */
function captureAll(
  files: HeldFiles,
  listStores: () => readonly string[],
): { readonly stores: readonly string[]; readonly state: string } {
  let before: string | undefined;
  for (let captures = 1; ; captures += 1) {
    const stores = listStores().map((path) => resolve(path));
    const state = stores.map((path) => files.capture(path)).join('\n');
    if (state === before || (stores.length === 1 && listStores().length === 1)) return { stores, state };
    if (captures === CAPTURES_MAX) throw neverPaused(resolve(stores[0]!, '..'));
    before = state;
  }
}

function neverPaused(path: string): CodedError {
  return new CodedError(
    'STORAGE_LOCKED',
    `cannot take a consistent snapshot of the stores in ${path} because writes ` +
      'never pause; pause or stop the program that has them open',
    { details: { path } },
  );
}
