/**
 * The benchmarks of the original systems, measured with mitata. Prints the table of `docs/reference/migrating.md`.
 *
 * `pnpm bench:originals [SAMPLES]`: the median of at most that many samples, and of about a second. Default: 200.
 */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { measure } from 'mitata';

import { describeMachine } from '../machine.ts';
import { amount } from '../report/markdown.ts';
import { HIGHTOWER, RSKV } from './engine.ts';
import { RKVS } from './namespaces.ts';
import type { Scenario } from './scenario.ts';

const SAMPLES_TO_WARM = 10;
const samples = Number(process.argv[2] ?? 200);
if (!Number.isSafeInteger(samples) || samples < 1) throw new RangeError('SAMPLES must be a positive integer');

console.log(`${describeMachine(tmpdir())}\n`);
console.log('| system | scenario | published | here |\n| --- | --- | --: | --: |');
for (const [system, scenarios] of Object.entries({ Hightower: HIGHTOWER, rskv: RSKV, RKVS })) {
  for (const scenario of scenarios) {
    const { title, published, operations } = scenario;
    const ms = await medianMs(scenario);
    const result = operations === undefined ? amount(ms, 'ms') : amount((1000 * operations) / ms, '/s');
    console.log(`| ${system} | ${title} | ${published} | ${result} |`);
  }
}

async function medianMs(scenario: Scenario): Promise<number> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'htkv-bench-'));
  await using stack = new AsyncDisposableStack();
  const { before, run } = await scenario.prepare(folder.path, stack);
  // With few samples, the run is only a check that each scenario works.
  const warmUntil = performance.now() + (samples < SAMPLES_TO_WARM ? 0 : (scenario.warmUpMs ?? 0));
  while (performance.now() < warmUntil) await run();
  // mitata computes the parameters of `bench` off the clock. Its types lack that documented form.
  const sample = {
    0: () => Promise.resolve(before?.()).then(() => run),
    bench: (prepared: typeof run) => prepared(),
  } as unknown as () => unknown;
  const options = { max_samples: samples, min_cpu_time: 1e9, batch_threshold: 0 };
  const { p50 } = await measure(function* () {
    yield sample;
  }, options);
  return p50 / 1e6;
}
