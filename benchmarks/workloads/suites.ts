/** The tables in which stores are compared, and their workloads in the order in which they run on one store. */
import type { Access, Data, Encoding, EngineOptions } from '../stores/store.ts';
import { jobKeyOf, keyOf, scatter, seededRandom, zipfian, type Random } from './data.ts';

export type Kind = 'get' | 'borrow' | 'put' | 'update' | 'scan' | 'scan50' | 'page' | 'job';

/** Made before the clock starts. Each operation has its own copy of its key, as if it came with a request. */
export interface Operations {
  readonly kinds: readonly Kind[];
  readonly keys: readonly Data[];
}

export interface Workload {
  /** For `--only`. */
  readonly name: string;
  readonly title: string;
  readonly access: Access;
  /** For durable puts: how many wait for the disk together, and whether as one batch. */
  readonly group?: { readonly size: number; readonly isBatch: boolean };
  /** Requests a second. They arrive on time whether or not the store keeps up, and their latency is measured. */
  readonly rate?: number;
  /** The figure is the time of a page of entries, directly after the last write. */
  readonly endsWithRange?: boolean;
  /** Its operations run once off the clock, to fill the caches of each store. */
  readonly isWarm?: boolean;
  /** What each pass begins with, off the clock: a new store, or the same one opened again. */
  readonly begins?: 'empty' | 'reopened';
  /** What is done to the store before it, off the clock. */
  readonly follows?: 'compaction' | 'reordering';
  /** Has one pass, since a second one would do other work: its inserts would be overwrites. */
  readonly isOnce?: boolean;
  /** Later workloads depend on it, so it runs whatever `--only` says. */
  readonly isRequired?: boolean;
  /** Counts in the geometric mean of its table. */
  readonly isInMean?: boolean;
  operations(records: number, encoding: Encoding): Operations;
}

export interface Suite {
  readonly encoding: Encoding;
  readonly keys: number;
  readonly rounds: number;
  /** The contestants, ours first. */
  readonly stores: readonly string[];
  /** Ours is compared with each of them, not with the best. */
  readonly comparesEach?: boolean;
  /** Options of this store. */
  readonly options?: EngineOptions;
  /** The table also has the time for opening, and the sizes of the files and of the process. */
  readonly hasSizes?: boolean;
  /** The first one fills a new store, which is then closed and opened again. */
  readonly workloads: readonly Workload[];
}

/** Jobs that wait in the queue. */
export const BACKLOG = 10_000;

/** Makes the function that chooses the record of each operation. */
type Distribution = (records: number, random: Random) => (index: number) => number;

const inOrder: Distribution = () => (index) => index;
const eachOnce: Distribution = (records) => (index) => scatter(index, records);
const uniform: Distribution = (records, random) => () => Math.floor(random() * records);
const hot =
  (percent: number): Distribution =>
  (records, random) =>
  () =>
    scatter(Math.floor((random() * records * percent) / 100), records);
/** One in 100 is a new record, after those that `requests` inserts. */
const mostlyOld: Distribution = (records, random) => (index) =>
  index % 100 === 0 ? 3 * records + index : Math.floor(random() * records);
const skewed: Distribution = (records, random) => {
  const rank = zipfian(records, random);
  return () => scatter(rank(), records);
};

/** `perRecord` operations for each record: `kind`, but for a share of `other`. */
function mixOf(
  seed: number,
  perRecord: number,
  distribution: Distribution,
  kind: Kind,
  [other, share]: readonly [Kind, number] = [kind, 0],
): Workload['operations'] {
  return (records, encoding) => {
    const random = seededRandom(seed);
    const choose = distribution(records, random);
    const kinds = Array.from({ length: Math.ceil(records * perRecord) }, () =>
      random() < share ? other : kind,
    );
    return { kinds, keys: kinds.map((_, index) => keyOf(choose(index), encoding)) };
  };
}

/** YCSB D: 5 % inserts, and gets that prefer the newest records. */
function latest(records: number, encoding: Encoding): Operations {
  const random = seededRandom(14);
  const age = zipfian(records, random);
  const kinds = Array.from({ length: 5 * records }, (): Kind => (random() < 0.05 ? 'put' : 'get'));
  let newest = records - 1;
  return {
    kinds,
    keys: kinds.map((kind) => keyOf(kind === 'put' ? (newest += 1) : newest - age(), encoding)),
  };
}

/** YCSB E: 5 % inserts, of other records than D's, and scans of 1 to 100 entries. */
function shortScans(records: number, encoding: Encoding): Operations {
  const { kinds, keys } = mixOf(15, 1 / 6, skewed, 'scan', ['put', 0.05])(records, encoding);
  return {
    kinds,
    keys: keys.map((key, index) => (kinds[index] === 'put' ? keyOf(2 * records + index, encoding) : key)),
  };
}

/** After the backlog is added, each operation adds a job and takes the oldest one. */
function queue(records: number): Operations {
  const length = BACKLOG + Math.ceil(0.6 * records);
  const kinds = Array.from({ length }, (_, job): Kind => (job < BACKLOG ? 'put' : 'job'));
  return { kinds, keys: kinds.map((_, job) => jobKeyOf(job)) };
}

/** A service's requests: 50 % updates, 10 % inserts and 40 % gets, of which one in 40 is a page of 20 entries instead. */
function requests(records: number, encoding: Encoding): Operations {
  const random = seededRandom(42);
  const shares = Array.from({ length: 2 * records }, random);
  return {
    kinds: shares.map((share) => (share < 0.6 ? 'put' : share < 0.99 ? 'get' : 'page')),
    keys: shares.map((share, index) =>
      keyOf(share < 0.1 ? records + index : Math.floor(random() * records), encoding),
    ),
  };
}

function workload(
  name: string,
  title: string,
  access: Access,
  operations: Workload['operations'],
  more: Partial<Workload> = {},
): Workload {
  return { name, title, access, operations, ...more };
}

const IN_MEAN = { isInMean: true };
const ONCE = { isOnce: true };
export const PEERS: readonly string[] = ['lmdb', 'classic-level', 'SQLite'];

const LOAD = workload('load', 'load', 'plain', mixOf(2, 1, inOrder, 'put'), {
  begins: 'empty',
  isRequired: true,
});
const A = workload('a', 'A: 50 % updates', 'getsAndPuts', mixOf(11, 1, skewed, 'get', ['put', 0.5]));
const STEADY = workload('steady', 'steady load', 'getsAndPuts', requests, { rate: 50_000, ...ONCE });

export const SUITES: Readonly<Record<string, Suite>> = {
  applications: {
    encoding: 'text',
    keys: 500_000,
    rounds: 3,
    stores: ['htkv', ...PEERS],
    hasSizes: true,
    workloads: [
      { ...LOAD, ...IN_MEAN },
      workload('first', 'first get of each key', 'plain', mixOf(3, 1, eachOnce, 'get'), {
        begins: 'reopened',
        isRequired: true,
      }),
      // YCSB runs E on a store that was loaded and not updated since.
      workload('e', 'E: short scans', 'ranges', shortScans, { ...IN_MEAN, ...ONCE }),
      // After many overwrites, each of lmdb's commits would also save a long list of free pages.
      workload('queue', 'queue', 'ranges', queue, { ...IN_MEAN, ...ONCE }),
      { ...A, ...IN_MEAN },
      workload('b', 'B: 5 % updates', 'mostlyGets', mixOf(12, 1, skewed, 'get', ['put', 0.05]), IN_MEAN),
      workload('c', 'C: only gets', 'mostlyGets', mixOf(13, 1, skewed, 'get'), IN_MEAN),
      workload('d', 'D: newest keys', 'mostlyGets', latest, { ...IN_MEAN, ...ONCE }),
      workload(
        'f',
        'F: read-modify-write',
        'getsAndPuts',
        mixOf(16, 1, skewed, 'get', ['update', 0.5]),
        IN_MEAN,
      ),
      workload('late', 'short scans after all updates', 'ranges', mixOf(17, 1 / 50, skewed, 'scan')),
    ],
  },
  large: {
    encoding: 'text',
    keys: 5_000_000,
    rounds: 1,
    stores: ['htkv', 'htkv+256MiB', ...PEERS],
    hasSizes: true,
    workloads: [
      LOAD,
      workload('hot', 'gets of a hot 1 % of the keys', 'plain', mixOf(21, 1 / 5, hot(1), 'get')),
      workload('warm', 'gets of a hot 8 % (109 MB)', 'plain', mixOf(25, 2 / 5, hot(8), 'get'), {
        isWarm: true,
      }),
      workload('uniform', 'uniform gets', 'plain', mixOf(22, 1 / 5, uniform, 'get')),
      workload('scans', 'scans of 50', 'plain', mixOf(23, 1 / 250, uniform, 'scan50')),
      workload('compacted', 'scans of 50 after compaction', 'plain', mixOf(26, 1 / 250, uniform, 'scan50'), {
        follows: 'compaction',
      }),
      workload('reordered', 'scans of 50 after reordering', 'plain', mixOf(27, 1 / 250, uniform, 'scan50'), {
        follows: 'reordering',
      }),
      // Four times classic-level's write buffer, so that it has to merge them.
      workload('overwrites', 'overwrites', 'plain', mixOf(24, 1 / 5, uniform, 'put')),
    ],
  },
  bytes: {
    encoding: 'bytes',
    keys: 300_000,
    rounds: 3,
    stores: ['htkv', ...PEERS],
    hasSizes: true,
    workloads: [
      LOAD,
      workload('overwrites', 'overwrites', 'plain', mixOf(31, 1, eachOnce, 'put'), { isRequired: true }),
      workload('gets', 'gets', 'plain', mixOf(32, 1, uniform, 'get')),
      workload('borrowed', 'gets into a reused buffer', 'plain', mixOf(33, 1, uniform, 'borrow')),
      workload('single', 'durable puts, one at a time', 'durable', mixOf(34, 1 / 50, uniform, 'put'), {
        group: { size: 1, isBatch: false },
      }),
      workload('concurrent', 'durable puts, 1,000 in flight', 'durable', mixOf(35, 1 / 4, uniform, 'put'), {
        group: { size: 1000, isBatch: false },
      }),
      workload('batches', 'durable puts, batches of 1,000', 'durable', mixOf(36, 1 / 4, uniform, 'put'), {
        group: { size: 1000, isBatch: true },
      }),
    ],
  },
  sustained: {
    encoding: 'text',
    keys: 250_000,
    rounds: 3,
    stores: ['htkv', ...PEERS, 'Map'],
    // History would keep the log from being compacted for five minutes.
    options: { historyMs: 0 },
    workloads: [
      LOAD,
      workload('compacting', 'overwrites, five for each key', 'plain', mixOf(41, 5, uniform, 'put'), {
        isRequired: true,
      }),
      STEADY,
      workload('burst', 'first range after a burst', 'plain', mixOf(43, 4, mostlyOld, 'put'), {
        endsWithRange: true,
        ...ONCE,
      }),
    ],
  },
  backup: {
    encoding: 'text',
    keys: 250_000,
    rounds: 3,
    stores: ['htkv+backup', 'htkv'],
    comparesEach: true,
    // In a pass of one second, all shipping would come after the workload.
    workloads: [LOAD, { ...A, operations: mixOf(11, 10, skewed, 'get', ['put', 0.5]) }, STEADY],
  },
};
