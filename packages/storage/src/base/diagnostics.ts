/** The messages that a store publishes on `node:diagnostics_channel`. See `docs/reference/metrics.md`. */
import { channel } from 'node:diagnostics_channel';
import { performance } from 'node:perf_hooks';

interface Counts {
  readonly commit: 'syncs' | 'writes' | 'bytes';
  readonly compaction: 'segmentBytes' | 'recordsRelocated' | 'bytesRelocated' | 'keysDropped';
  readonly checkpoint: 'checkpointId' | 'keys' | 'bytes';
}

const CHANNELS = {
  commit: channel('htkv.commit'),
  compaction: channel('htkv.compaction'),
  checkpoint: channel('htkv.checkpoint'),
} as const;

export function monotonicMs(): number {
  return performance.now();
}

export function hasSubscribers(name: keyof Counts): boolean {
  return CHANNELS[name].hasSubscribers;
}

/** Subscribers run in a microtask, since they may use the store and the caller holds the writer lock. */
export function publishSoon<Name extends keyof Counts>(
  name: Name,
  message: { readonly dataDir: string } & Record<Counts[Name] | 'durationMs', number>,
  onPublish?: () => void,
): void {
  if (!hasSubscribers(name)) return;
  void Promise.resolve().then(() => {
    onPublish?.();
    return CHANNELS[name].publish(message);
  });
}
