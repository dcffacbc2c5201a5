/** The results file of a run, and the ratios that follow from it. */

/** Higher is better for rates, lower for times and sizes. */
export type Unit = '/s' | 'ms' | 'MiB';

export interface Row {
  readonly title: string;
  readonly unit: Unit;
  /** By contestant; the first is ours. */
  readonly figures: Readonly<Record<string, number>>;
  readonly isInMean?: boolean;
  /** Processor time of all threads for one operation, by contestant. */
  readonly cpuMicroseconds?: Readonly<Record<string, number>>;
  /** A digest of what every store has read up to the end of this workload. */
  readonly digest?: number;
}

export interface Table {
  readonly keys: number;
  readonly rounds: number;
  readonly rows: readonly Row[];
  /** Its rates are compared with each other contestant, not only with the best. */
  readonly comparesEach?: boolean;
}

export interface Results {
  /** Processor, cores, Node and file system. */
  readonly machine: string;
  /** As `2026-01-31`. */
  readonly date: string;
  /** The versions of the peers. */
  readonly versions: Readonly<Record<string, string>>;
  /** Has every table, workload and store. */
  readonly isComplete: boolean;
  readonly tables: Readonly<Record<string, Table>>;
}

export interface Comparison {
  /** The best of the other contestants. */
  readonly peer: string;
  /** Above 1 where ours is better. */
  readonly ratio: number;
}

/** Undefined if the row has one contestant. */
export function compare({ figures, unit }: Row): Comparison | undefined {
  const [first, ...others] = Object.entries(figures);
  const ours = first![1];
  return others
    .map(([peer, theirs]) => ({ peer, ratio: unit === '/s' ? ours / theirs : theirs / ours }))
    .toSorted((one, other) => one.ratio - other.ratio)[0];
}

/** The geometric mean of the ratios to the best peer; undefined if no row counts in it. */
export function geometricMean({ rows }: Table): number | undefined {
  const ratios = rows.flatMap((row) => (row.isInMean === true ? (compare(row)?.ratio ?? []) : []));
  if (ratios.length === 0) return undefined;
  return ratios.reduce((product, ratio) => product * ratio) ** (1 / ratios.length);
}
