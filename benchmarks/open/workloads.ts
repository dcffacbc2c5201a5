/** The rows of the table `open`, in the order in which they run. */
import type { Durability } from './application.ts';
import { userOf } from './documents.ts';
import {
  ADD,
  addJob,
  BY_EMAIL,
  BY_KEY,
  GET,
  GET_ORDER,
  PUT,
  PUT_ORDER,
  readIndexed,
  SCAN,
  TEAM_PAGE,
  TRANSFER,
  UPDATE,
  type Kind,
  type Request,
} from './requests.ts';

/** What a store does before the next store has its turn. */
export interface Turn {
  readonly requests: readonly Request[];
  /** The documents or jobs that the requests count as. */
  readonly operations: number;
  /** Runs after the requests, on the clock. Its result is checked. */
  readonly last?: Request;
  /** Reads that run off the clock, and must have the same results in every store. */
  readonly checks: readonly Request[];
}

export interface Workload {
  /** For `--only`. */
  readonly name: string;
  readonly title: string;
  readonly durability: Durability;
  readonly isInMean: boolean;
  /** The first {@link TURNS} turns are the warm-up, and as many more are measured. */
  turn(index: number, records: number): Turn;
}

/** A mix of requests that a new process makes for a second. */
export interface ColdWorkload {
  readonly name: string;
  readonly title: string;
  readonly kinds: readonly Kind[];
}

export const TURNS = 10;
export const CLIENTS: Readonly<Record<Durability, number>> = { os: 1, disk: 64 };

const BATCH_LENGTH = 1000;
const CHECKS_PER_TURN = 50;

/** Its warm-up fills one store, and its measured turns another. */
export const LOAD: Workload = {
  name: 'load',
  title: 'load with two indexes',
  durability: 'os',
  isInMean: true,
  turn(index, records) {
    const start = Math.floor(((index % TURNS) * records) / TURNS);
    const ids = rangeOf(start, Math.floor((((index % TURNS) + 1) * records) / TURNS) - start);
    const batches = batchesOf(ids.map((id) => userOf(id, records)));
    return {
      requests: batches.map((batch) => (application) => application.putUsers(batch)),
      operations: ids.length,
      checks: sampleOf(ids).map((id) => readIndexed(id, records)),
    };
  },
};

export const WORKLOADS: readonly Workload[] = [
  LOAD,
  workload('get', 'get', GET, 8),
  workload('key', 'document by key', BY_KEY, 8),
  workload('unique', 'document by unique index', BY_EMAIL, 3),
  workload('page', 'index page of 20', TEAM_PAGE, 0.3),
  workload('scan', 'scan of 50', SCAN, 0.2),
  { ...workload('nested-get', 'nested document by key', GET_ORDER, 2), isInMean: false },
  { ...workload('nested-put', 'os: put of a nested document', PUT_ORDER, 0.3), isInMean: false },
  ...writesAt('os', 'os'),
  ...writesAt('disk', `disk, ${CLIENTS.disk} clients`),
];

const READS = [GET, BY_KEY, BY_EMAIL, TEAM_PAGE, SCAN];

/** The one that writes is last, since it leaves each store with other data. */
export const COLD_WORKLOADS: readonly ColdWorkload[] = [
  { name: 'first-reads', title: 'first second: reads', kinds: READS },
  {
    name: 'first-mixed',
    title: 'first second: writes and reads',
    kinds: [PUT, UPDATE, ADD, TRANSFER, ...READS],
  },
];

export function rangeOf(start: number, length: number): number[] {
  return Array.from({ length }, (_, index) => start + index);
}

export function batchesOf<Item>(items: readonly Item[]): Item[][] {
  return rangeOf(0, Math.ceil(items.length / BATCH_LENGTH)).map((batch) =>
    items.slice(batch * BATCH_LENGTH, (batch + 1) * BATCH_LENGTH),
  );
}

function writesAt(durability: Durability, label: string): Workload[] {
  const write = (name: string, kind: Kind, perRecord: number): Workload =>
    workload(`${durability}-${name}`, `${label}: ${name}`, kind, perRecord, durability);
  const job: Workload = {
    name: `${durability}-job`,
    title: `${label}: job`,
    durability,
    isInMean: true,
    turn(index, records) {
      const serials = serialsOf(index, records, 0.2, durability);
      return {
        requests: serials.map((serial) => addJob(serial, records)),
        operations: serials.length,
        last: async (application) =>
          (await application.workJobs(serials.length)).sort((one, other) => one.id - other.id),
        checks: [],
      };
    },
  };
  return [
    write('put', PUT, 0.6),
    write('update', UPDATE, 0.4),
    write('add', ADD, 0.4),
    write('transfer', TRANSFER, 0.4),
    job,
  ];
}

/** `perRecord` requests for each record are measured. */
function workload(
  name: string,
  title: string,
  { request, readBack = request }: Kind,
  perRecord: number,
  durability: Durability = 'os',
): Workload {
  const turn = (index: number, records: number): Turn => {
    const serials = serialsOf(index, records, perRecord, durability);
    return {
      requests: serials.map((serial) => request(serial, records)),
      operations: serials.length,
      checks: sampleOf(serials).map((serial) => readBack(serial, records)),
    };
  };
  return { name, title, durability, isInMean: true, turn };
}

/** Those at `disk` follow those at `os`, so that they add other users and write other values. */
function serialsOf(index: number, records: number, perRecord: number, durability: Durability): number[] {
  const length = Math.ceil((records * perRecord) / TURNS);
  return rangeOf((index + (durability === 'disk' ? 2 * TURNS : 0)) * length, length);
}

function sampleOf(serials: readonly number[]): number[] {
  const step = Math.ceil(serials.length / CHECKS_PER_TURN);
  return serials.filter((_, index) => index % step === 0);
}
