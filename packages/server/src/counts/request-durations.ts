/**
 * How long requests took, by method, route and status. Each thread has its own, and `/metrics` adds them up.
 * The library's `Histogram` checks and joins the labels of each observation, which took a twentieth of the
 * time of a request.
 */
import { Registry } from '@prometheus-io/client';

/** One thread's durations, as plain data. */
export type DurationFigures = Awaited<ReturnType<Registry['getMetricsAsJSON']>>;

interface Series {
  readonly labels: { readonly method: string; readonly route: string; readonly status_code: number };
  /** Requests that took at most the time of a bucket, and more than that of the one before. */
  readonly counts: number[];
  seconds: number;
}

const NAME = 'http_request_duration_seconds';
const HELP = 'Time from the headers of a request to the end of its response';
const BUCKETS = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, Infinity];

export class RequestDurations {
  readonly #routes = new Map<string, Series[]>();

  observe(method: string, route: string, status: number, milliseconds: number): void {
    const all = this.#routes.get(route) ?? [];
    let series = all.find(({ labels }) => labels.method === method && labels.status_code === status);
    if (series === undefined) {
      series = { labels: { method, route, status_code: status }, counts: BUCKETS.map(() => 0), seconds: 0 };
      this.#routes.set(route, [...all, series]);
    }
    const seconds = milliseconds / 1000;
    series.counts[BUCKETS.findIndex((most) => seconds <= most)]! += 1;
    series.seconds += seconds;
  }

  async figures(): Promise<DurationFigures> {
    const values = [...this.#routes.values()].flat().flatMap(valuesOf);
    const histogram = { name: NAME, help: HELP, type: 'histogram', aggregator: 'sum', values };
    // The library declares `type` as a number, but stores the type's name in it.
    return [histogram as unknown as DurationFigures[number]];
  }

  /** The sum of several threads in the text format of Prometheus. */
  static textOf(threads: readonly DurationFigures[]): Promise<string> {
    return Registry.aggregate([...threads]).metrics();
  }
}

function valuesOf({ labels, counts, seconds }: Series): object[] {
  let count = 0;
  const buckets = BUCKETS.map((most, index) => ({
    metricName: `${NAME}_bucket`,
    labels: { le: most === Infinity ? '+Inf' : most, ...labels },
    value: (count += counts[index]!),
  }));
  return [
    ...buckets,
    { metricName: `${NAME}_sum`, labels, value: seconds },
    { metricName: `${NAME}_count`, labels, value: count },
  ];
}
