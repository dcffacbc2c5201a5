/** Proves that what an operator looks at is true: health, metrics, log lines and spans. */
import { monitorEventLoopDelay, PerformanceObserver, type IntervalHistogram } from 'node:perf_hooks';

import { trace, type Span, type Tracer } from '@opentelemetry/api';
import { collectDefaultMetrics, Histogram, Registry } from '@prometheus-io/client';
import { until } from '@htkv/development/real-time';
import { prefixed } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { serveStore } from '@htkv/server';
import { ShardedStore } from '@htkv/sharding';
import { realTime } from '@htkv/store/internal';
import { Ajv } from 'ajv';
import { expect, onTestFinished, test, vi } from 'vitest';

import { RequestDurations } from '../src/counts/request-durations.ts';
import { storeEngines } from '../src/base/store-engines.ts';
import { backgroundCheck } from '../src/observation/background-log.ts';
import { poll } from '../src/observation/poll.ts';
import { collectProcessMetrics } from '../src/observation/process-metrics.ts';
import { request, sendJson } from './request.ts';
import { served } from './served.ts';

test('metrics count requests, reads and the store', async () => {
  await using server = await served();
  await sendJson(`${server.url}/kv/a`, { value: '1' }, 'PUT');
  await request(`${server.url}/kv/a`);
  await request(`${server.url}/kv/b`);
  const { text, headers } = await request(`${server.url}/metrics`);
  expect(headers.get('content-type')).toMatch(/^text\/plain; version=0\.0\.4/);
  for (const line of [
    'http_request_duration_seconds_count{method="GET",route="/kv/*",status_code="200"} 1',
    'http_request_duration_seconds_count{method="GET",route="/kv/*",status_code="404"} 1',
    'http_request_duration_seconds_count{method="PUT",route="/kv/*",status_code="201"} 1',
    'http_requests_in_flight 1',
    'htkv_memory_reads_total 1',
    'htkv_keys 1',
    'htkv_durable_writes_total 1',
    'htkv_writable 1',
  ]) {
    expect(text.split('\n')).toContain(line);
  }
  expect(text).toContain('process_cpu_seconds_total');
  await request(`${server.url}/metrics`);
});

test('two running servers report their own keys', async () => {
  await using first = await served();
  await using second = await served();
  await sendJson(`${second.url}/kv/a`, { value: '1' }, 'PUT');
  expect((await request(`${second.url}/metrics`)).text).toMatch(/^nodejs_eventloop_lag.*^htkv_keys 1$/ms);
  expect((await request(`${first.url}/metrics`)).text).toMatch(/^nodejs_eventloop_lag.*^htkv_keys 0$/ms);
  const texts = await Promise.all(
    [first, second].map(async ({ url }) => (await request(`${url}/metrics`)).text),
  );
  expect(texts.map((text) => text.match(/^htkv_keys .*/gm))).toEqual([['htkv_keys 0'], ['htkv_keys 1']]);
});

// Every monitor of delays must be enabled once. Otherwise it counts as an active handle, and Node aborts if a scrape lists the handles
// in the turn in which it is garbage collected.
const monitor = monitorEventLoopDelay();
monitor.enable();
monitor.disable();
const intervalHistograms = Object.getPrototypeOf(monitor) as IntervalHistogram;
const histograms = Object.getPrototypeOf(intervalHistograms) as IntervalHistogram;

test.for(['is closed', 'cannot listen'])(
  'a server that %s has stopped the samplers that it started',
  async (end) => {
    await using other = await served();
    const stop = vi.fn<() => void>();
    using every = vi.spyOn(realTime, 'every').mockReturnValue(stop);
    using interval = vi.spyOn(globalThis, 'setInterval');
    using cleared = vi.spyOn(globalThis, 'clearInterval');
    using enable = vi.spyOn(intervalHistograms, 'enable');
    using disable = vi.spyOn(intervalHistograms, 'disable');
    using observe = vi.spyOn(PerformanceObserver.prototype, 'observe');
    using disconnect = vi.spyOn(PerformanceObserver.prototype, 'disconnect');
    const options = { store: other.engine, logLevel: 'silent' } as const;
    if (end === 'is closed') await (await serveStore({ ...options, port: 0 })).close();
    else
      await expect(serveStore({ ...options, port: Number(new URL(other.url).port) })).rejects.toThrow(
        'in use',
      );
    // Its own samplers, so it reports no lag from before its start.
    expect([enable.mock.calls.length, observe.mock.calls.length]).toEqual([1, 1]);
    expect(disable.mock.contexts[0]).toBe(enable.mock.contexts[0]);
    expect(disconnect.mock.contexts[0]).toBe(observe.mock.contexts[0]);
    expect([every.mock.calls.length > 0, stop.mock.calls.length]).toEqual([true, every.mock.calls.length]);
    const timers = interval.mock.results.map(({ value }) => value as NodeJS.Timeout);
    await until(() => timers.every((timer) => cleared.mock.calls.flat().includes(timer)));
  },
);

test('a further server compiles no schema', async () => {
  await (await served())[Symbol.asyncDispose]();
  using compile = vi.spyOn(Ajv.prototype, 'compile');
  await using _ = await served();
  expect(compile).not.toHaveBeenCalled();
});

test("the metrics of the process are the library's defaults", async () => {
  const [ours, theirs] = [new Registry(), new Registry()];
  onTestFinished(collectProcessMetrics(ours));
  // The library cannot stop its samplers, so two of them must not start, and its monitor of delays is stopped here.
  using enable = vi.spyOn(intervalHistograms, 'enable');
  const spies = [
    vi.spyOn(globalThis, 'setInterval').mockReturnValue({ unref: () => undefined } as never),
    vi.spyOn(PerformanceObserver.prototype, 'observe').mockReturnValue(),
  ];
  collectDefaultMetrics({ register: theirs });
  for (const spy of spies) spy.mockRestore();
  (enable.mock.contexts[0] as IntervalHistogram).disable();
  const declared = (registry: Registry): unknown[] =>
    registry
      .getMetricsAsArray()
      .toSorted((one, other) => one.name.localeCompare(other.name))
      .map((metric) =>
        ['name', 'help', 'type', 'labelNames', 'buckets', 'percentiles', 'maxAgeSeconds', 'ageBuckets'].map(
          (name) => Reflect.get(metric, name) as unknown,
        ),
      );
  expect(declared(ours)).toEqual(declared(theirs));
  const samples = [
    /^nodejs_eventloop_lag_max_seconds 0\.0*[1-9]/m,
    /^nodejs_eventloop_utilization_histogram_count [1-9]/m,
  ];
  for (const sample of samples) await until(async () => sample.test(await ours.metrics()));
});

test('a scrape does not reset the event loop lag of another server', async () => {
  await using first = await served();
  await using second = await served();
  using reset = vi.spyOn(histograms, 'reset');
  const resetBy = async ({ url }: { url: string }): Promise<Set<unknown>> => {
    reset.mockClear();
    await request(`${url}/metrics`);
    return new Set(reset.mock.contexts);
  };
  const [ofFirst, ofSecond] = [await resetBy(first), await resetBy(second)];
  expect([ofFirst.size, ofSecond.size, new Set([...ofFirst, ...ofSecond]).size]).toEqual([1, 1, 2]);
});

test('durations are reported exactly as by the histogram of the library', async () => {
  const registry = new Registry();
  const histogram = new Histogram({
    name: 'http_request_duration_seconds',
    help: 'Time from the headers of a request to the end of its response',
    labelNames: ['method', 'route', 'status_code'],
    buckets: [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
    registers: [registry],
  });
  const durations = new RequestDurations();
  for (const [index, milliseconds] of [0, 0.5, 0.6, 3, 3, 250, 10_000, 60_000].entries()) {
    const status = index % 2 === 0 ? 200 : 404;
    durations.observe('GET', '/kv/*', status, milliseconds);
    histogram.observe({ method: 'GET', route: '/kv/*', status_code: status }, milliseconds / 1000);
  }
  const [ours, theirs] = [await durations.figures(), await registry.getMetricsAsJSON()];
  expect(await RequestDurations.textOf([ours, ours])).toBe(await RequestDurations.textOf([theirs, theirs]));
});

test('a store that takes no writes is not ready, but alive', async () => {
  await using server = await served();
  expect((await request(`${server.url}/health/ready`)).status).toBe(200);
  await server.engine.close();
  expect(await request(`${server.url}/health`)).toMatchObject({
    status: 503,
    json: { code: 'ENGINE_CLOSED' },
  });
  expect((await request(`${server.url}/health/live`)).status).toBe(200);
});

test('failures of background tasks are counted, and logged once each', async () => {
  await using server = await served();
  const stats = server.engine.stats();
  const lastFailure = { task: 'compaction', code: 'STORAGE_IO', message: 'EIO', at: 0 };
  const log = { error: vi.fn<() => void>(), warn: vi.fn<() => void>() };
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const stop = poll('tasks', backgroundCheck(await storeEngines(server.engine), log), console);
  await vi.advanceTimersByTimeAsync(3000);
  for (const failures of [1, 2]) {
    vi.spyOn(server.engine, 'stats').mockReturnValue({ ...stats, background: { failures, lastFailure } });
    await vi.advanceTimersByTimeAsync(3000);
  }
  stop();
  vi.useRealTimers();
  const line = { task: 'compaction', code: 'STORAGE_IO', reason: 'EIO' };
  expect(log.error.mock.calls).toEqual(
    [1, 2].map((failures) => [{ ...line, failures }, 'a background task failed']),
  );
  expect((await request(`${server.url}/metrics`)).text).toContain('\nhtkv_background_failures_total 2\n');
});

test('a periodic check that throws or rejects is logged once and repeated, and one that hangs is not', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const log = { warn: vi.fn<() => void>() };
  const check = vi
    .fn<() => Promise<void>>(() => new Promise(() => {}))
    .mockImplementationOnce(() => {
      throw new TypeError('thrown');
    })
    .mockRejectedValueOnce(new Error('again'))
    .mockResolvedValueOnce()
    .mockRejectedValueOnce(new Error('rejected'));
  const stop = poll('the store', check, log);
  await vi.advanceTimersByTimeAsync(10_000);
  stop();
  expect(check).toHaveBeenCalledTimes(5);
  expect(log.warn.mock.calls).toMatchObject(
    ['TypeError: thrown', 'Error: rejected'].map((reason) => [{ reason }, expect.any(String)]),
  );
});

test.for<[string, unknown]>([
  ['returns other figures', () => ({ hits: 1 })],
  ['resolves with other figures', async () => ({ size: 1 })],
  ['rejects', () => Promise.reject(new Error('no figures'))],
  ['is not a function', { hits: 1 }],
])('a store whose stats %s is served without statistics', async ([, stats]) => {
  await using below = await served();
  const store = Object.assign(prefixed(below.engine, 'app/'), { stats });
  await using server = await serveStore({ store, port: 0, logLevel: 'silent' });
  const paths = ['/health', '/metrics', '/console/session', '/stats'];
  const responses = await Promise.all(paths.map((path) => request(server.url + path)));
  expect(responses.map(({ status }) => status)).toEqual([200, 200, 200, 501]);
});

test('a store without flush() is flushed, and a view is unhealthy when its engine is', async () => {
  await using below = await served({}, { durability: 'memory', fsyncIntervalMs: 60_000 });
  const { engine } = below;
  const options = { port: 0, logLevel: 'silent' } as const;
  await using view = await serveStore({ ...options, store: prefixed(engine, 'app/') });
  await using distant = await serveStore({ ...options, store: new DistantStore(engine) });
  for (const { url } of [view, distant]) {
    await engine.put('app/key', 'value');
    await request(`${url}/admin/flush`, { method: 'POST' });
    expect(engine.stats().durableSequence).toBe(engine.latestSequence());
  }
  const stats = engine.stats();
  const full = { ...stats, readOnlyReason: 'noSpace' } as const;
  // A full log or index still accepts overwrites.
  const spy = vi.spyOn(engine, 'stats').mockReturnValue(full);
  expect(await (await fetch(`${view.url}/health`)).json()).toMatchObject({ status: 'degraded' });
  spy.mockReturnValue({ ...full, space: { ...stats.space, noSpaceSince: 1 } });
  expect((await request(`${view.url}/health`)).status).toBe(503);
});

test('shards are degraded if one refuses writes, and not ready if all do', async () => {
  await using first = await served();
  await using second = await served();
  await using store = await ShardedStore.open([first.engine, second.engine]);
  await using server = await serveStore({ store, port: 0, logLevel: 'silent' });
  const responses = [await request(`${server.url}/health`)];
  for (const { engine } of [first, second]) {
    const stats = engine.stats();
    vi.spyOn(engine, 'stats').mockReturnValue({ ...stats, readOnlyReason: 'poisoned' });
    responses.push(await request(`${server.url}/health`));
  }
  expect(responses).toMatchObject([
    { status: 200, json: { status: 'healthy' } },
    { status: 200, json: { status: 'degraded', shardsNotWritable: 1 } },
    { status: 503, json: { code: 'SERVER_NOT_READY' } },
  ]);
});

test('a request is a span of the trace that its headers name', async () => {
  const ended: [string, unknown][] = [];
  const startSpan: Tracer['startSpan'] = (name, options) => {
    const attributes = { ...options?.attributes };
    return {
      isRecording: () => true,
      setAttribute: (key: string, value: string | number) => Object.assign(attributes, { [key]: value }),
      end: () => ended.push([name, attributes]),
    } as unknown as Span;
  };
  trace.setGlobalTracerProvider({ getTracer: () => ({ startSpan }) as unknown as Tracer });
  try {
    await using server = await served();
    await request(`${server.url}/kv/a`);
    await expect
      .poll(() => ended)
      .toEqual([
        [
          'GET /kv/*',
          { 'http.request.method': 'GET', 'http.route': '/kv/*', 'http.response.status_code': 404 },
        ],
      ]);
  } finally {
    trace.disable();
  }
});
