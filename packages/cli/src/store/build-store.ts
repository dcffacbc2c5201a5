/**
 * Builds a new store atomically: in a directory beside the target, which is checked and then renamed. If the command
 * ends earlier, for whatever reason, the target is unchanged.
 */
import { mkdtempSync, readdirSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

import { checkFiles, errorCode, SingleNodeEngine } from '@htkv/engine';

import { makeDirectory, syncDirectory } from '../terminal/directories.ts';
import { damageFound, inputFailure, interrupted, outputFailure, targetTaken } from '../terminal/failure.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';

export interface NewStore {
  readonly dataDir: string;
  readonly maxLogSize?: number | undefined;
}

/** Throws `CLI_TARGET_TAKEN` unless `target` is missing or an empty directory, and outside other stores. */
export function requireEmptyTarget(target: string): void {
  requireOutsideStores(target);
  let names: string[];
  try {
    names = readdirSync(target);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return;
    throw inputFailure(`cannot look at ${target}`, error);
  }
  if (names.length > 0) throw targetTaken(target, 'an empty directory or a new name');
}

/**
 * Builds the store with `fill`. An aborted signal ends in `CLI_INTERRUPTED`. The event loop
 * does not run after the last check of the signal, so no caller reports an interruption although the store exists.
 */
export function buildStore<Result>(
  { dataDir: target, maxLogSize }: NewStore,
  signal: AbortSignal,
  fill: (engine: SingleNodeEngine) => Promise<Result>,
): Promise<Result> {
  return buildDirectory(target, (directory) => fillStore({ dataDir: directory, maxLogSize }, signal, fill));
}

/** Creates a store, fills it, closes it and checks it. */
export async function fillStore<Result>(
  store: NewStore,
  signal: AbortSignal,
  fill: (engine: SingleNodeEngine) => Promise<Result>,
): Promise<Result> {
  const engine = await SingleNodeEngine.open(store);
  let result: Result;
  try {
    result = await fill(engine);
  } finally {
    await engine.close();
  }
  await requireUndamaged(store.dataDir, signal);
  return result;
}

/** Runs `build` in a new directory, which becomes `target` if it succeeds. */
export async function buildDirectory<Result>(
  target: string,
  build: (directory: string) => Promise<Result>,
): Promise<Result> {
  requireEmptyTarget(target);
  const destination = resolve(target);
  const parent = dirname(destination);
  let directory: string;
  try {
    makeDirectory(parent);
    directory = mkdtempSync(join(parent, `.${basename(destination)}-being-built-`));
  } catch (error) {
    throw outputFailure(error);
  }
  try {
    const result = await build(directory);
    moveIntoPlace(directory, destination, parent);
    return result;
  } catch (error) {
    rmSync(directory, { recursive: true, force: true });
    throw error;
  }
}

async function requireUndamaged(directory: string, signal: AbortSignal): Promise<void> {
  let damages = 0;
  for (const { findings } of checkFiles(directory)) {
    // Lets the event loop run, so that an interruption is noticed.
    await new Promise((resolved) => setImmediate(resolved));
    if (signal.aborted) throw interrupted();
    damages += findings.filter(({ severity }) => severity === 'damage').length;
  }
  if (damages > 0) throw damageFound(damages);
  if (signal.aborted) throw interrupted();
}

function moveIntoPlace(directory: string, destination: string, parent: string): void {
  try {
    try {
      rmdirSync(destination);
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
    }
    syncDirectory(directory);
    renameSync(directory, destination);
    syncDirectory(parent);
  } catch (error) {
    throw outputFailure(error);
  }
}
