/**
 * Counts what each request of the application costs the calling thread: `program.ts DIRECTORY RECORDS ROW`. Prints the rows as
 * JSON, and to standard error the functions that the row with the title `ROW` enters most often.
 */
import { createHook } from 'node:async_hooks';
import { Session } from 'node:inspector/promises';

import { userOf, valueKeyOf } from '../open/documents.ts';
import * as kinds from '../open/requests.ts';
import { batchesOf, rangeOf } from '../open/workloads.ts';
import type { Row } from '../report/results.ts';
import { virtualize } from './virtual-time.ts';

/** The requests for the operations with these serial numbers. */
type MakeRequests = (serials: readonly number[]) => kinds.Request[];

/** Per operation. `functions` are those that at least every other operation enters. */
interface Pass {
  readonly entered: readonly { readonly name: string; readonly calls: number }[];
  readonly figures: { readonly calls: number; readonly functions: number; readonly promises: number };
}

const OPERATIONS = 400;
/** The shortest pass counts. The first is cold, and another may meet work for the whole store, such as a checkpoint. */
const PASSES = 3;
/** Time passes with each promise, so a put takes about 40 microseconds, and a job, also inside its worker, about 250. */
const PROMISE_MS = 0.01;
/** Covers the last periodic sync of a row. */
const PAUSE_MS = 25;
/** Covers what a store does once after opening. */
const SETTLING_MS = 1000;
const FUNCTIONS_LISTED = 40;
const BENCHMARKS = new URL('..', import.meta.url).href;

const [directory, recordsText, explained] = process.argv.slice(2);
const records = Number(recordsText);

const each =
  (request: kinds.MakeRequest, offset = 0): MakeRequests =>
  (serials) =>
    serials.map((serial) => request(offset + serial, records));

const ROWS: Readonly<Record<string, MakeRequests>> = {
  get: each(kinds.GET.request),
  'document by key': each(kinds.BY_KEY.request),
  'document by unique index': each(kinds.BY_EMAIL.request),
  'index page of 20': each(kinds.TEAM_PAGE.request),
  'scan of 50': each(kinds.SCAN.request),
  'load with two indexes': (serials) => {
    const users = serials.map((serial) => userOf(records + serial, records));
    return [(application) => application.putUsers(users)];
  },
  put: each(kinds.PUT.request),
  update: each(kinds.UPDATE.request),
  // After the users of the load.
  add: each(kinds.ADD.request, PASSES * OPERATIONS),
  transfer: each(kinds.TRANSFER.request),
  job: (serials) => [...each(kinds.addJob)(serials), (application) => application.workJobs(serials.length)],
};

const time = virtualize();
const session = new Session();
session.connect();
await session.post('Profiler.enable');
// Only functions that are compiled afterwards are counted.
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
const application = await (await import('../open/htkv.ts')).open(directory!, 'os');

for (const ids of batchesOf(rangeOf(0, records))) {
  await application.putValues(ids.map((id) => [valueKeyOf(id), userOf(id, records)]));
  await application.putUsers(ids.map((id) => userOf(id, records)));
}
await time.pass(SETTLING_MS);

let promises = 0;
createHook({
  init(_, type) {
    if (type !== 'PROMISE') return;
    promises += 1;
    time.advance(PROMISE_MS);
  },
}).enable();

const rows: Row[] = [];
for (const [title, requestsOf] of Object.entries(ROWS)) {
  const passes: Pass[] = [];
  for (const pass of rangeOf(0, PASSES))
    passes.push(await count(requestsOf(rangeOf(pass * OPERATIONS, OPERATIONS))));
  const { entered, figures } = passes.toSorted((one, other) => one.figures.calls - other.figures.calls)[0]!;
  rows.push({ title, unit: '', figures });
  if (title !== explained) continue;
  for (const { name, calls } of entered
    .toSorted((one, other) => other.calls - one.calls)
    .slice(0, FUNCTIONS_LISTED))
    console.error(`${calls.toFixed(1).padStart(8)}  ${name}`);
}
if (time.messages === 0)
  throw new Error('the commit thread has done nothing, so these are not the paths of production');
await application.close();
console.log(JSON.stringify(rows));

/** The deferred sorting and the last periodic sync count too. */
async function count(requests: readonly kinds.Request[]): Promise<Pass> {
  await takeEntered();
  const promisesBefore = promises;
  for (const request of requests) {
    await request(application);
    if (time.isTimerDue) await time.pass(0);
  }
  await application.sort?.();
  await time.pass(PAUSE_MS);
  const promisesMade = promises - promisesBefore;
  const entered = await takeEntered();
  const figures = {
    // Rounded, because the order of the functions changes the last digits of the sum.
    calls: Number(entered.reduce((sum, { calls }) => sum + calls, 0).toFixed(4)),
    functions: entered.filter(({ calls }) => calls >= 0.5).length,
    promises: promisesMade / OPERATIONS,
  };
  return { entered, figures };
}

/** The functions of the library and its dependencies that were entered since the last call. */
async function takeEntered(): Promise<Pass['entered']> {
  const { result } = await session.post('Profiler.takePreciseCoverage');
  return result
    .filter(({ url }) => url.startsWith('file:') && !url.startsWith(BENCHMARKS))
    .flatMap(({ url, functions }) =>
      functions.map(({ functionName, ranges }) => ({
        name: `${functionName || '(anonymous)'} in ${url.split('/').slice(-3).join('/')}`,
        calls: ranges[0]!.count / OPERATIONS,
      })),
    );
}
