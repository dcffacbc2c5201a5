/** Makes the watches of a store stall and fail, as they do when compaction overtakes them. */
import { onTestFinished, vi } from 'vitest';

interface Watch {
  readonly position: unknown;
  next(): Promise<unknown>;
}

interface Options {
  readonly since?: unknown;
}

/**
 * New watches of `store` report nothing until the returned function is called, and then fail with `code`. After
 * `ENGINE_SEQUENCE_COMPACTED` they cannot resume either. The function resolves when a working watch is read.
 */
export function stallWatches(
  store: { watch(): Watch },
  code = 'ENGINE_SEQUENCE_COMPACTED',
): () => Promise<void> {
  const real: (options?: Options) => Watch = store.watch.bind(store);
  const [failed, recovered] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  let hasFailed = false;
  const spy = vi.spyOn(store, 'watch').mockImplementation((options?: Options) => {
    const watch = real(options);
    const next = watch.next.bind(watch);
    const works = hasFailed && (code !== 'ENGINE_SEQUENCE_COMPACTED' || options?.since === undefined);
    watch.next = async () => {
      await failed.promise;
      if (!works) throw Object.assign(new Error('the watch failed'), { code });
      recovered.resolve();
      return next();
    };
    return watch;
  });
  onTestFinished(() => spy.mockRestore());
  return () => {
    hasFailed = true;
    failed.resolve();
    return recovered.promise;
  };
}
