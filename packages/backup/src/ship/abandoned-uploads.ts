/** Cleans up after failed uploads. One may still arrive, so a record in the bucket says that it no longer counts. */
import type { Catalog, StoredObject } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { abandonedName, type Span } from '../format/names.ts';

/** No request is in flight for so long. */
const RECORD_LIFE_MS = 3_600_000;

export interface Leftovers {
  /** The parts of unfinished snapshots. */
  readonly parts: readonly StoredObject[];
  readonly records: readonly string[];
}

export const NO_LEFTOVERS: Leftovers = { parts: [], records: [] };

/** The listing must not have overlapped the upload of a snapshot. */
export function leftoversOf(catalog: Catalog, line: string, now: number): Leftovers {
  const own = catalog.objects.filter((object) => object.line === line && object.kind !== 'changes');
  const finished = new Set(own.filter(({ kind }) => kind === 'snapshot').map(({ to }) => to.id));
  return {
    parts: own.filter(({ to }) => !finished.has(to.id)),
    records: obsoleteRecords(catalog, line, now),
  };
}

/** The records of uploads that have not arrived, and no longer can. */
export function obsoleteRecords({ abandoned, objects }: Catalog, line: string, now: number): string[] {
  const records = [...abandoned].filter(([, span]) => span.line === line);
  // An upload is repeated under its old name, so only a later state shows when it was given up.
  const isOld = ({ to }: Span): boolean =>
    [...objects, ...abandoned.values()].some(
      (other) => other.line === line && other.to.time > to.time && other.to.time < now - RECORD_LIFE_MS,
    );
  return records
    .filter(
      ([, span]) =>
        !objects.some(({ from, to }) => from.id === span.from.id && to.id === span.to.id) && isOld(span),
    )
    .map(([name]) => name);
}

/** Makes space for the next snapshot, which replaces the upload `pending`. */
export async function abandonUploads(
  bucket: Bucket,
  { parts, records }: Leftovers,
  pending?: Span,
): Promise<void> {
  const names = new Set([...parts, ...(pending === undefined ? [] : [pending])].map(abandonedName));
  const remove = async (): Promise<void> => {
    for (const name of [...parts.map((part) => part.name), ...records])
      if (!names.has(name)) await bucket.remove(name);
  };
  try {
    for (const name of names) await bucket.putRecord(name);
  } finally {
    // A full bucket refuses even a record. Without the right to delete, the snapshot proceeds anyway.
    await remove().catch(() => undefined);
  }
}
