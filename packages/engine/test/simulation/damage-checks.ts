/**
 * What must hold of a damaged store. The product's own report is the oracle: every key has its right value, or is reported, by
 * name or as part of a counted stretch. And damage costs no more keys than had their bytes in it.
 */
import { deepStrictEqual, match, ok, strictEqual } from 'node:assert';

import { text } from '@htkv/development/text';
import type { SingleNodeEngine, StoreConfig, SyncStore } from '@htkv/engine';
import { installBackup, publicKey, salvageInto } from '@htkv/engine/internal';
import { checkStore, isDamage } from '@htkv/storage/internal';

import { DIRECTORY, type SimulatedMachine } from '../simulated-machine.ts';
import { SYSTEM } from './life.ts';

export interface DamagedCopy {
  /** Every key that the log has a record of, with its right value. */
  readonly model: ReadonlyMap<string, string | undefined>;
  readonly config: StoreConfig;
  /** Whether the damage is in something that the log can replace. */
  readonly isRebuildable: boolean;
  readonly isOneBit: boolean;
  readonly costMax: number;
  /** A new machine with the damaged files. */
  readonly start: () => SimulatedMachine;
  readonly count: (what: string) => void;
}

const FAILED = Symbol('failed over damage');
const TARGET = { dataDir: '/data/target', memoryBudget: 2 ** 20, ballastBytes: 0 };

export async function checkDamaged(copy: DamagedCopy): Promise<void> {
  await checkPlainOpening(copy);
  const named = checkOfflineCheck(copy, await checkSalvage(copy));
  await checkTolerantOpening(copy, named);
}

async function checkPlainOpening(copy: DamagedCopy): Promise<void> {
  const machine = copy.start();
  let opened: SingleNodeEngine;
  try {
    opened = machine.open(copy.config);
  } catch (error) {
    if (!isDamage(error) || copy.isRebuildable) throw error;
    return match(error.message, /tolerateDamage/);
  }
  await using engine = opened;
  const failing = checkReads(copy, engine);
  if (!engine.supports.ranges) return;
  const listed = orFailed(() => listKeys(engine));
  if (listed === FAILED) ok(failing.length > 0 && !copy.isOneBit, 'ranges only fail over keys that are lost');
  else
    deepStrictEqual(
      presentKeys(copy).filter((key) => !listed.has(key)),
      [],
      'a range omits no key',
    );
}

async function checkTolerantOpening(copy: DamagedCopy, named: readonly string[]): Promise<void> {
  const machine = copy.start();
  const config = { ...copy.config, tolerateDamage: true };
  if (!machine.disk.list(DIRECTORY).some((name) => name.startsWith('segment-'))) return;
  await using engine = machine.open(config);
  const { writes, ranges, uncertainUpToVersion } = engine.supports;
  strictEqual(writes, uncertainUpToVersion === undefined);
  ok(
    writes || (machine.warnings.length > 0 && !copy.isOneBit),
    'only a reported stretch makes a store read-only',
  );
  const listed = ranges ? listKeys(engine) : new Set(copy.model.keys());
  const hasWarned = machine.warnings.length > 0;
  const failing = checkReads(copy, engine);
  const omitted = presentKeys(copy).filter((key) => !listed.has(key));
  ok(
    omitted.every((key) => hasWarned && failing.includes(key)),
    'a range omits only reported keys',
  );
  copy.count(writes ? 'writable in spite of damage' : 'read-only over damage');
  await checkBackup(copy, engine, failing, false);
  if (ranges) await checkBackup(copy, engine, failing, true);
  // An evicted key whose header is lost cannot be told from others.
  if (writes && (copy.config.indexMemoryBudget === undefined || copy.isOneBit))
    await checkRepair(copy, machine, engine, [...failing, ...named]);
}

/** Returns the keys that do not show their right value. */
function checkReads(copy: DamagedCopy, engine: SingleNodeEngine): string[] {
  const failing = wrongKeys(copy, engine);
  for (const key of failing) {
    const entry = orFailed(() => spaceOf(engine, key).getEntry(key));
    const isReported =
      entry === FAILED || (entry?.version ?? 0) <= (engine.supports.uncertainUpToVersion ?? -1);
    ok(isReported, `${key.slice(0, 24)} has a wrong value that passes for the current one`);
  }
  return failing;
}

/** Writing the damaged keys again, and a compaction, give a store without any damage. */
async function checkRepair(
  copy: DamagedCopy,
  machine: SimulatedMachine,
  engine: SingleNodeEngine,
  failing: readonly string[],
): Promise<void> {
  const model = new Map(copy.model);
  for (const [index, key] of failing.entries()) {
    const value = (key.length + index) % 2 === 0 ? 'repaired' : undefined;
    model.set(key, value);
    await (value === undefined ? spaceOf(engine, key).delete(key) : spaceOf(engine, key).put(key, value));
    copy.count('damaged keys replaced');
  }
  const repaired = { ...copy, model, costMax: 0 };
  const requireWhole = (store: SingleNodeEngine): void => {
    wrongKeys(repaired, store);
    const present = presentKeys(repaired);
    strictEqual(store.size, present.filter((key) => !key.startsWith(SYSTEM)).length, 'size');
    if (store.supports.ranges) deepStrictEqual(listKeys(store), new Set(present));
  };
  requireWhole(engine);
  if (failing.length === 0 && engine.stats().recovery.findings === undefined) return;
  {
    await using reader = machine.open({ ...copy.config, readOnly: true, tolerateDamage: true });
    requireWhole(reader);
  }
  if (copy.config.indexMemoryBudget !== undefined) return;
  deepStrictEqual((await engine.runCompactionNow({ whole: true })).damages, []);
  await checkBackup(repaired, engine, [], false);
  await engine.close();
  await using again = machine.open(copy.config);
  requireWhole(again);
  deepStrictEqual((await again.verify()).findings, []);
}

async function checkBackup(
  copy: DamagedCopy,
  engine: SingleNodeEngine,
  failing: readonly string[],
  skipDamaged: boolean,
): Promise<void> {
  await using target = copy.start().open(TARGET);
  let skipped: Awaited<ReturnType<typeof installBackup>>['skipped'];
  try {
    using snapshot = await engine.takeSnapshot({ skipDamaged });
    ({ skipped } = await installBackup(target, snapshot));
  } catch (error) {
    const { writes, ranges } = engine.supports;
    const hasReason = failing.length > 0 || !writes || (!ranges && !copy.isRebuildable);
    if (!isDamage(error) || skipDamaged || !hasReason) throw error;
    return;
  }
  const unnamed = without(wrongKeys(copy, target), skipped?.keys ?? []);
  const upTo = skipped?.uncertainUpToVersion;
  strictEqual(upTo, engine.supports.uncertainUpToVersion);
  const isCounted = upTo !== undefined || unnamed.length <= (skipped?.unnamed ?? 0);
  ok(isCounted, `a backup reports ${skipped?.unnamed} of ${unnamed.length} unnamed keys`);
}

/** Returns the keys that could not be saved. */
async function checkSalvage(copy: DamagedCopy): Promise<string[]> {
  await using target = copy.start().open(TARGET);
  const { losses, unnamed: unnamedRecords, uncertainUpToVersion = 0 } = await salvageInto(target, DIRECTORY);
  if (copy.isRebuildable) deepStrictEqual(losses, []);
  const wrong = wrongKeys(copy, target);
  const named = losses.flatMap(({ keys }) => keys.filter(({ fate }) => fate !== 'split'));
  for (const { fate } of losses.flatMap(({ keys }) => keys)) copy.count(`keys reported as ${fate}`);
  const unnamed = without(wrong, named);
  requireCounted('salvage', copy, unnamed, [{ unnamedRecords }]);
  for (const key of unnamed) {
    const version = spaceOf(target, key).getEntry(key)?.version ?? 0;
    ok(version <= uncertainUpToVersion, `${key.slice(0, 24)} is reverted, and salvage calls it certain`);
  }
  return wrong;
}

/** Returns the keys that it names. */
function checkOfflineCheck(copy: DamagedCopy, lost: readonly string[]): string[] {
  const all = [...checkStore(copy.start().disk, DIRECTORY)].flatMap(({ findings }) => findings);
  const findings = all.filter(({ severity }) => severity === 'damage');
  const named = findings.flatMap(({ keys = [] }) => keys.map(publicKey));
  requireCounted('check', copy, without(lost, named), findings);
  return named.map(({ key }) => text(key));
}

function requireCounted(
  tool: string,
  { isOneBit }: DamagedCopy,
  unnamed: readonly string[],
  stretches: readonly { readonly unnamedRecords?: number }[],
): void {
  const counted = isOneBit ? 0 : stretches.reduce((sum, { unnamedRecords = 0 }) => sum + unnamedRecords, 0);
  ok(unnamed.length <= counted, `${tool} counts ${counted} of ${unnamed.length} keys that it does not name`);
}

/** Throws if they are more than the damage explains. */
function wrongKeys({ model, costMax }: DamagedCopy, engine: SingleNodeEngine): string[] {
  const isWrong = (key: string): boolean =>
    orFailed(() => spaceOf(engine, key).getString(key)) !== model.get(key);
  const wrong = [...model.keys()].filter(isWrong);
  ok(wrong.length <= costMax, `${wrong.length} keys are wrong, such as ${wrong[0]?.slice(0, 24)}`);
  return wrong;
}

function without(keys: readonly string[], named: readonly { readonly key: Uint8Array }[]): string[] {
  const names = new Set(named.map(({ key }) => text(key)));
  return keys.filter((key) => !names.has(key));
}

function presentKeys({ model }: DamagedCopy): string[] {
  return [...model.keys()].filter((key) => model.get(key) !== undefined);
}

function listKeys(engine: SingleNodeEngine): Set<string> {
  return new Set([...engine.keys(), ...spaceOf(engine, SYSTEM).keys()].map((key) => text(key)));
}

function spaceOf(engine: SingleNodeEngine, key: string): SyncStore {
  return key.startsWith(SYSTEM) ? engine.system('simulated') : engine;
}

function orFailed<Result>(read: () => Result): Result | typeof FAILED {
  try {
    return read();
  } catch (error) {
    if (!isDamage(error)) throw error;
    return FAILED;
  }
}
