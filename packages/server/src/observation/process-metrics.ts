/**
 * The metrics of the library's `collectDefaultMetrics`. That cannot stop its three samplers, which would outlive the server, so they
 * are replaced here.
 */
import {
  constants,
  monitorEventLoopDelay,
  performance,
  PerformanceObserver,
  type IntervalHistogram,
} from 'node:perf_hooks';

import { errorCode } from '@htkv/engine';
import { realTime } from '@htkv/store/internal';
import { Gauge, Histogram, Summary, type Registry } from '@prometheus-io/client';

import { COLLECTORS } from './library-collectors.ts';

type Stop = () => void;

const DELAYS: readonly (readonly [
  name: string,
  help: string,
  value: (delays: IntervalHistogram) => number,
])[] = [
  ['min', 'The minimum recorded event loop delay.', ({ min }) => min],
  ['max', 'The maximum recorded event loop delay.', ({ max }) => max],
  ['mean', 'The mean of the recorded event loop delays.', ({ mean }) => mean],
  ['stddev', 'The standard deviation of the recorded event loop delays.', ({ stddev }) => stddev],
  ...[50, 90, 99].map(
    (rank) =>
      [
        `p${rank}`,
        `The ${rank}th percentile of the recorded event loop delays.`,
        (delays: IntervalHistogram) => delays.percentile(rank),
      ] as const,
  ),
];
const DELAY_RESOLUTION_MS = 10;
const UTILIZATION_INTERVAL_MS = 100;

/** Adds the `process_*` and `nodejs_*` metrics to `registry`, and returns the function that stops their samplers. */
export function collectProcessMetrics(registry: Registry): Stop {
  for (const collect of COLLECTORS) collect(registry);
  const stops = [sampleDelay, sampleUtilization, sampleCollections].map((start) => start([registry]));
  return () => stops.forEach((stop) => stop());
}

/** Each scrape reports the delays since the last one. */
function sampleDelay(registers: Registry[]): Stop {
  let delays: IntervalHistogram;
  try {
    delays = monitorEventLoopDelay({ resolution: DELAY_RESOLUTION_MS });
    delays.enable();
  } catch (error) {
    // As on Bun.
    if (errorCode(error) === 'ERR_NOT_IMPLEMENTED') return () => undefined;
    throw error;
  }
  const lag: Gauge = new Gauge({
    name: 'nodejs_eventloop_lag_seconds',
    help: 'Lag of event loop in seconds.',
    registers,
    collect() {
      const start = realTime.now();
      void realTime.nextTurn().then(() => lag.set((realTime.now() - start) / 1000));
      for (const [gauge, value] of gauges) gauge.set(value(delays) / 1e9);
      delays.reset();
    },
  });
  const gauges = DELAYS.map(
    ([name, help, value]) =>
      [new Gauge({ name: `nodejs_eventloop_lag_${name}_seconds`, help, registers }), value] as const,
  );
  return () => void delays.disable();
}

function sampleUtilization(registers: Registry[]): Stop {
  const help =
    'Ratio of time the event loop is not idling in the event provider to the total time the event loop is running.';
  const summary = new Summary({
    name: 'nodejs_eventloop_utilization_summary',
    help,
    maxAgeSeconds: 60,
    ageBuckets: 5,
    percentiles: [0.01, 0.05, 0.5, 0.9, 0.95, 0.99, 0.999],
    registers,
  });
  const histogram = new Histogram({
    name: 'nodejs_eventloop_utilization_histogram',
    help,
    buckets: [0.01, 0.05, 0.1, 0.25, 0.5, 0.6, 0.7, 0.75, 0.8, 0.9, 0.95, 0.99, 1],
    registers,
  });
  let [last, lastAt] = [performance.eventLoopUtilization(), realTime.now()];
  return realTime.every(UTILIZATION_INTERVAL_MS, () => {
    const [current, now] = [performance.eventLoopUtilization(), realTime.now()];
    const { utilization } = performance.eventLoopUtilization(current, last);
    // A blocked event loop counts for every interval that it has missed.
    for (let count = Math.round((now - lastAt) / UTILIZATION_INTERVAL_MS); count > 0; count -= 1) {
      summary.observe(utilization);
      histogram.observe(utilization);
    }
    [last, lastAt] = [current, now];
  });
}

function sampleCollections(registers: Registry[]): Stop {
  const kinds = new Map<unknown, string>([
    [constants?.NODE_PERFORMANCE_GC_MAJOR, 'major'],
    [constants?.NODE_PERFORMANCE_GC_MINOR, 'minor'],
    [constants?.NODE_PERFORMANCE_GC_INCREMENTAL, 'incremental'],
    [constants?.NODE_PERFORMANCE_GC_WEAKCB, 'weakcb'],
  ]);
  const durations = new Histogram({
    name: 'nodejs_gc_duration_seconds',
    help: 'Garbage collection duration by kind, one of major, minor, incremental or weakcb.',
    labelNames: ['kind'],
    buckets: [0.001, 0.01, 0.1, 1, 2, 5],
    registers,
  });
  const observer = new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) {
      const { detail } = entry as { readonly detail?: { readonly kind?: number } };
      durations.observe({ kind: kinds.get(detail?.kind) ?? 'minor' }, entry.duration / 1000);
    }
  });
  observer.observe({ entryTypes: ['gc'] });
  return () => observer.disconnect();
}
