/** Runs a restore in a directory that stays, or in a temporary one. */
import { mkdtemp, rm } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { SingleNodeEngine } from '@htkv/engine';
import { remove } from '@htkv/engine/internal';

import { fillTarget } from '../base/restore-target.ts';
import { runRestore, type RestorePoint, type RestoreReport } from './restore-run.ts';

export interface RestoreOptions extends RestorePoint {
  /** A new or empty directory. */
  readonly dataDir: string;
  /** Default: the original store's limit. */
  readonly maxLogSize?: number | undefined;
  /**
   * Restores the users and API keys of the chosen time, including those that were removed later. Default: false, which takes
   * them from the latest state.
   */
  readonly restoreUsers?: boolean | undefined;
}

/** A store that is only filled, or read once, gains nothing from a larger cache. */
const MEMORY_BUDGET = 32 * 1024 * 1024;

export function restoreDirectory(options: RestoreOptions): Promise<RestoreReport> {
  const { dataDir, maxLogSize } = options;
  return fillTarget(dataDir, (directory) =>
    build(options, directory, maxLogSize, `${hostname()}:${resolve(dataDir)}`),
  );
}

/** Calls `use` with the restored store, read-only and at its own time, and removes that afterwards. */
export async function withRestored<Result>(
  point: RestorePoint,
  use: (engine: SingleNodeEngine, report: RestoreReport) => Promise<Result>,
): Promise<Result> {
  const scratch = await mkdtemp(join(tmpdir(), 'htkv-restore-'));
  try {
    const dataDir = join(scratch, 'store');
    const report = await build({ ...point, restoreUsers: true }, dataDir);
    const engine = await SingleNodeEngine.open({
      dataDir,
      readOnly: true,
      memoryBudget: MEMORY_BUDGET,
      clock: () => +report.at,
    });
    try {
      return await use(engine, report);
    } finally {
      await engine.close();
    }
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

function build(
  point: Omit<RestoreOptions, 'dataDir'>,
  dataDir: string,
  maxLogSize?: number,
  id?: string,
): Promise<RestoreReport> {
  const fresh = (): { dataDir: string; memoryBudget: number } => {
    remove(dataDir);
    return { dataDir, memoryBudget: MEMORY_BUDGET, ...(maxLogSize !== undefined && { maxLogSize }) };
  };
  return runRestore(point, { fresh, id });
}
