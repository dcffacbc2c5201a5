/** The damage that the engines below a server know of, for its health, its figures and its log. */
import type { DamageFinding, EngineStats } from '@htkv/engine';
import { enginesBelow } from '@htkv/engine/internal';
import type { FastifyBaseLogger } from 'fastify';

import type { ResolvedOptions } from '../base/server-options.ts';
import { statsBelow } from '../base/store-engines.ts';
import type { Check } from './poll.ts';

/** The findings of the store's engines, and of a folder of namespaces. */
export function findingsOf(
  ofStore: readonly EngineStats[],
  namespaces: ResolvedOptions['namespaces'],
): DamageFinding[] {
  return [...ofStore, ...statsBelow(namespaces ?? {})].flatMap(({ damage }) => damage?.findings ?? []);
}

/** Set if a store has lost writes of unknown keys: entries up to this version may be outdated. Only opening decides that. */
export function uncertainUpTo({
  store,
  namespaces,
}: Pick<ResolvedOptions, 'store' | 'namespaces'>): number | undefined {
  const versions = [store, ...enginesBelow(namespaces ?? {})].flatMap(
    ({ supports }) => supports.uncertainUpToVersion ?? [],
  );
  return versions.length === 0 ? undefined : Math.max(...versions);
}

/** Logs each finding once. */
export function damageCheck(
  { engines, namespaces }: Pick<ResolvedOptions, 'engines' | 'namespaces'>,
  log: Pick<FastifyBaseLogger, 'error' | 'info'>,
): Check {
  let logged = new Set<string>();
  return async () => {
    const all = findingsOf(await engines.stats(), namespaces);
    const findings = new Map(all.map((finding) => [`${finding.offset} ${finding.path}`, finding]));
    for (const [name, finding] of findings)
      if (!logged.has(name))
        log.error({ ...finding, code: 'STORAGE_CORRUPT' }, 'a file of the store is damaged');
    if (logged.size > 0 && findings.size === 0) log.info('the store has no known damage any more');
    logged = new Set(findings.keys());
  };
}
