/** A workload of one of the original systems. */
export interface Scenario {
  readonly title: string;
  /** The figure in that system's README, if it has one: operations per second, or milliseconds. */
  readonly published: number | undefined;
  /** Operations in one sample. Without it, the result is the duration of a sample. */
  readonly operations?: number;
  /** How long it runs before it is measured. Default: mitata's few samples. */
  readonly warmUpMs?: number;
  /** Sets up a store in an empty directory, and adds what has to be closed to `stack`. */
  prepare(dataDir: string, stack: AsyncDisposableStack): Promise<Sample>;
}

export interface Sample {
  /** Runs before each sample, and is not timed. */
  readonly before?: () => unknown;
  readonly run: () => unknown;
}
