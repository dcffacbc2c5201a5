/** The benchmarks of the original systems, measured with mitata, next to the figures in their READMEs. */
import { mkdtempDisposableSync } from 'node:fs';

import { measure } from 'mitata';

import type { Row, Table } from '../report/results.ts';
import { HIGHTOWER, RSKV } from './engine.ts';
import { RKVS } from './namespaces.ts';
import type { Scenario } from './scenario.ts';

const SAMPLES_TO_WARM = 10;

/** Each figure is the median of at most `samples` samples, and of about a second. */
export async function measureOriginals(directory: string, samples = 200): Promise<Table> {
  const rows: Row[] = [];
  for (const [system, scenarios] of Object.entries({ Hightower: HIGHTOWER, rskv: RSKV, RKVS })) {
    for (const scenario of scenarios) {
      const { title, published, operations } = scenario;
      const ms = await medianMs(scenario, directory, samples);
      const htkv = Number((operations === undefined ? ms : (1000 * operations) / ms).toPrecision(4));
      rows.push({
        title: `${system}: ${title}`,
        unit: operations === undefined ? 'ms' : '/s',
        figures: { htkv, ...(published !== undefined && { 'its README': published }) },
      });
    }
  }
  return { rounds: 1, rows, isUnranked: true };
}

async function medianMs(scenario: Scenario, directory: string, samples: number): Promise<number> {
  using folder = mkdtempDisposableSync(directory);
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
  const options = { max_samples: samples, min_cpu_time: 1e9, batch_threshold: 0, gc: false };
  const { p50 } = await measure(function* () {
    yield sample;
  }, options);
  return p50 / 1e6;
}
