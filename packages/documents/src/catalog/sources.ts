/**
 * The `sources` of an index: the hashes of the source texts that are known to yield its entries, and of those that are being checked.
 * Two texts may agree on all documents so far and differ on the next, so a write removes all but its own.
 */
import type { IndexCatalog } from './catalog.ts';
import type { Index } from './layout.ts';

const SOURCES_MAX = 8;
const PENDING = '?';

/** Whether the check of this program's text has passed, has begun, or neither, since another text has last written. */
export function standingOf({ source, sources = [] }: Index): 'passed' | 'pending' | 'unknown' {
  if (sources.includes(source!)) return 'passed';
  return sources.includes(source! + PENDING) ? 'pending' : 'unknown';
}

export function withStanding(
  catalog: IndexCatalog,
  { id, source }: Index,
  standing: 'passed' | 'pending',
): IndexCatalog {
  const own = standing === 'passed' ? source! : source! + PENDING;
  return withSources(catalog, id, (all) => [...all.filter((each) => !each.startsWith(source!)), own]);
}

/** The catalog that lets this program write the entries of `indexes`. Undefined if nothing changes. */
export function withoutOtherSources(
  catalog: IndexCatalog,
  indexes: readonly Index[],
): IndexCatalog | undefined {
  let changed = catalog;
  for (const { id, source } of indexes) {
    const isOwn = (each: string): boolean => each.startsWith(source!);
    if (catalog.indexes.find((each) => each.id === id)?.sources?.every(isOwn) === false)
      changed = withSources(changed, id, (all) => all.filter(isOwn));
  }
  return changed === catalog ? undefined : changed;
}

function withSources(
  catalog: IndexCatalog,
  id: number,
  change: (sources: readonly string[]) => string[],
): IndexCatalog {
  const indexes = catalog.indexes.map((each) => {
    if (each.id !== id) return each;
    const sources = change(each.sources ?? []).slice(-SOURCES_MAX);
    return { ...each, sources: sources.length === 0 ? undefined : sources };
  });
  return { ...catalog, indexes };
}
