/** The course of a copy: the refusals before the first write, the visits to the source, and the verdict. */
import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

import { errorCode, type KvStore } from '@htkv/engine';
import { isEngine } from '@htkv/engine/internal';
import { realTime } from '@htkv/store/internal';

import type { CommandContext } from '../context/command-context.ts';
import { isPostgres, type PostgresLocation } from '../context/postgres-location.ts';
import { nameOf } from '../context/store-location.ts';
import { storeIdOf } from '../store/store-id.ts';
import { reportedCode, usage } from '../terminal/failure.ts';
import { cannotCopy, sourceChanged, sourceOpen, storesDiffer, targetUnusable } from './copy-failures.ts';
import { skipPositions } from '../store/skip-positions.ts';
import { CopyRun, hasReached, type Comparison } from './copy-run.ts';
import { withSource, type CopySource, type SourceView } from './copy-source.ts';
import { readState, START, type CopyState } from './copy-state.ts';
import { CopyTarget, withTarget } from './copy-target.ts';
import { seal, unseal } from './seal.ts';

export interface CopyRequest {
  readonly from: string | PostgresLocation;
  readonly to: string | PostgresLocation;
  readonly maxLogSize: number | undefined;
  /** Whether to seal the source. */
  readonly isFinal: boolean;
  /** If set, the copy follows the source, and calls this when it has caught up. It goes on if that resolves with true. */
  readonly onCaughtUp: (() => Promise<boolean>) | undefined;
}

export interface CopyResult {
  readonly keys: number;
  readonly systemKeys: number;
  /** The keys that this run has set or deleted. */
  readonly writes: number;
  /** Undefined for PostgreSQL. */
  readonly isSourceOpen: boolean | undefined;
}

const POLL_MS = 250;
/** A copy has caught up when it applies the changes of one visit within this time. */
const CAUGHT_UP_MS = 1000;

/** Resolves with undefined if it was following. */
export async function copyStore(
  context: CommandContext,
  request: CopyRequest,
  signal: AbortSignal,
): Promise<CopyResult | undefined> {
  const { from, to, isFinal, onCaughtUp } = request;
  const limits = isPostgres(to) ? await import('@htkv/postgres/internal') : undefined;
  const run = new CopyRun(context, limits, signal);
  try {
    return await withSource(from, async (source) => {
      if (isFinal && source.isOpen() === true) throw sourceOpen(nameOf(from));
      const fresh = await source.visit('long', (view) => checkStores(run, request, view));
      return withTarget(request, 'create', async (store) => {
        const { state, version } = await readState(store, nameOf(to), fresh);
        if (state !== undefined) await run.say(`continuing the copy in ${nameOf(to)}`);
        else if (isEngine(store)) await skipPositions(store, isPostgres(from) ? 0 : fresh.position);
        const target = new CopyTarget(store, nameOf(to), state ?? fresh, version);
        const checked = withSameSource(source, request, fresh.source);
        // Marks a new target as unfinished before anything slow.
        await target.flush();
        if (isFinal) return whileSealed(run, request, target, () => finish(run, checked, target));
        if (onCaughtUp === undefined) return finish(run, checked, target);
        await follow(run, checked, target, onCaughtUp, signal);
        return undefined;
      });
    });
  } catch (error) {
    if (errorCode(error)?.endsWith('_VALUE_OUTSIDE') !== true) throw error;
    throw cannotCopy('a cold tier has offloaded some values; bring them back with htkvctl tier fetch');
  } finally {
    await run.endProgress();
  }
}

/** Changes nothing. Resolves with the state for a new copy. */
async function checkStores(run: CopyRun, request: CopyRequest, view: SourceView): Promise<CopyState> {
  const { from, to } = request;
  const fresh = {
    source: identityOf(from, view),
    position: view.position,
    counter: view.counter,
    cursor: START,
  };
  const hasBegun = await withTarget(request, 'read', async (store: KvStore) => {
    if (identityOf(to, { id: await storeIdOf(to, store) }) === fresh.source)
      throw usage('FROM and TO are the same store');
    return (await readState(store, nameOf(to), fresh)).state !== undefined;
  }).catch((error: unknown) => {
    if (errorCode(error) === 'STORAGE_FOREIGN_FILE') throw targetUnusable(nameOf(to), 'is not empty');
    if (errorCode(error) !== 'STORAGE_NOT_FOUND') throw error;
    return false;
  });
  if (!hasBegun) await run.requireFit(view);
  return fresh;
}

function identityOf(location: string | PostgresLocation, { id }: Pick<SourceView, 'id'>): string {
  return typeof location === 'string' ? `${id} ${realpathSync(location)}` : id;
}

/** Another store may take the place of the source between two visits. */
function withSameSource(source: CopySource, { from, to }: CopyRequest, identity: string): CopySource {
  return {
    ...source,
    visit: (length, use) =>
      source.visit(length, (view) => {
        if (identityOf(from, view) === identity) return use(view);
        throw targetUnusable(nameOf(to), 'is a copy of a store that another one has replaced');
      }),
  };
}

async function follow(
  run: CopyRun,
  source: CopySource,
  target: CopyTarget,
  onCaughtUp: () => Promise<boolean>,
  signal: AbortSignal,
): Promise<void> {
  let [hasCaughtUp, isBehind] = [false, true];
  while (!signal.aborted) {
    let pauseMs = POLL_MS;
    if (isBehind || (await source.mayHaveChanged())) {
      const askedAt = realTime.now();
      const isPassing = target.state.cursor !== undefined;
      await source.visit(isPassing ? 'long' : 'short', async (view) => {
        const openedAt = realTime.now();
        // A large directory takes long to open, and the application needs the processor too.
        pauseMs = Math.max(POLL_MS, 2 * (openedAt - askedAt));
        await run.catchUp(view, target);
        if (isPassing) await run.continuePass(view, target);
        isBehind =
          target.state.cursor !== undefined || realTime.now() - openedAt > Math.max(CAUGHT_UP_MS, pauseMs);
      });
      if (target.state.cursor !== undefined) hasCaughtUp = false;
      if (isBehind) continue;
    } else await target.flush();
    if (!hasCaughtUp) {
      await run.endProgress();
      if (!(await onCaughtUp())) return;
    }
    hasCaughtUp = true;
    await run.show(target.writes, undefined, 'writes copied, following');
    await delay(pauseMs, undefined, { signal }).catch(() => undefined);
  }
}

/** Seals the source, and unseals it if `work` fails, unless an earlier run has finished the move. */
async function whileSealed(
  run: CopyRun,
  { from, to }: CopyRequest,
  target: CopyTarget,
  work: () => Promise<CopyResult>,
): Promise<CopyResult> {
  const wasFinished = target.state.isCompared === true;
  const wasSealed = await seal(from, typeof to === 'string' ? resolve(to) : to.name);
  try {
    return await work();
  } catch (error) {
    if (!(wasSealed && wasFinished))
      await unseal(from).catch((failure: unknown) =>
        run.say(
          `warning: ${nameOf(from)} is still sealed (${reportedCode(failure)}); run htkvctl unseal to use it again`,
        ),
      );
    throw error;
  }
}

async function finish(run: CopyRun, source: CopySource, target: CopyTarget): Promise<CopyResult> {
  let comparison: Comparison | undefined;
  while (comparison === undefined) {
    comparison = await source.visit('long', async (view) => {
      await run.catchUp(view, target);
      await run.continuePass(view, target);
      return target.state.cursor === undefined ? run.compare(view, target) : undefined;
    });
  }
  const { keys, systemKeys, differing } = comparison;
  // Before the last look at the source: a process may write, and then exit.
  const isSourceOpen = source.isOpen();
  await source.visit('short', async (view) => {
    if (!hasReached(target, view)) throw sourceChanged();
    if (differing === undefined) return;
    await run.name(view, differing, 'differs');
    throw storesDiffer();
  });
  target.state = { ...target.state, isCompared: true };
  await target.flush();
  return { keys, systemKeys, writes: target.writes, isSourceOpen };
}
