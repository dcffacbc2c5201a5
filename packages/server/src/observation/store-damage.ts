/** The damage that the engines below a server know of, for its health, its figures and its log. */
import type { DamageFinding, EngineStats } from '@htkv/engine';
import { enginesBelow } from '@htkv/engine/internal';
import { isPrefixedView, storesBelow } from '@htkv/store/internal';
import type { FastifyBaseLogger } from 'fastify';

import type { ResolvedOptions } from '../base/server-options.ts';

type Served = Pick<ResolvedOptions, 'store' | 'namespaces'>;

const INTERVAL_MS = 1000;

/** The statistics of each engine of this process that has keys of `store`. */
export function engineStatsOf(store: Served['store']): EngineStats[] {
  return store.stats === undefined ? statsBelow(store) : [store.stats()];
}

/** Whether the figures of those engines are not those of `store`: they have other keys too, or it has keys elsewhere. */
export function isPart(store: Served['store']): boolean {
  if (store.stats !== undefined) return false;
  return (
    isPrefixedView(store) ||
    storesBelow(store).some((below) => isPart(below) || enginesBelow(below).length === 0)
  );
}

/** `ofStore` spares a caller that has the result of {@link engineStatsOf} another call. */
export function findingsOf(
  { store, namespaces }: Served,
  ofStore: readonly EngineStats[] = engineStatsOf(store),
): DamageFinding[] {
  return [...ofStore, ...statsBelow(namespaces ?? {})].flatMap(({ damage }) => damage?.findings ?? []);
}

/** Set if a store has lost writes of unknown keys: entries up to this version may be outdated. Only opening decides that. */
export function uncertainUpTo({ store, namespaces }: Served): number | undefined {
  const versions = [store, ...enginesBelow(namespaces ?? {})].flatMap(
    ({ supports }) => supports.uncertainUpToVersion ?? [],
  );
  return versions.length === 0 ? undefined : Math.max(...versions);
}

/** Logs each finding once, and returns a function that stops that. */
export function logDamage(served: Served, log: Pick<FastifyBaseLogger, 'error' | 'info'>): () => void {
  let logged = new Set<string>();
  const look = (): void => {
    let findings: Map<string, DamageFinding>;
    try {
      findings = new Map(findingsOf(served).map((finding) => [`${finding.offset} ${finding.path}`, finding]));
    } catch {
      // The store was closed before the server, which every request reports.
      return;
    }
    for (const [name, finding] of findings)
      if (!logged.has(name))
        log.error({ ...finding, code: 'STORAGE_CORRUPT' }, 'a file of the store is damaged');
    if (logged.size > 0 && findings.size === 0) log.info('the store has no known damage any more');
    logged = new Set(findings.keys());
  };
  look();
  const timer = setInterval(look, INTERVAL_MS).unref();
  return () => clearInterval(timer);
}

function statsBelow(layer: object): EngineStats[] {
  return enginesBelow(layer).map((engine) => engine.stats());
}
