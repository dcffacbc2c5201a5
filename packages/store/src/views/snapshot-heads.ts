/** Keys, versions and expiry times of snapshots of engines, without their values. */
import type { RangeOptions } from '../input/range.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import type { KeyHead } from '../watch/expiries.ts';
import type { KeyPrefix } from './key-prefix.ts';

/** What the snapshots of an engine have beyond `KvSnapshot`. */
export interface EngineSnapshot extends KvSnapshot {
  heads(range: RangeOptions): AsyncIterable<KeyHead>;
}

/** With `keys`, only those of that view of a snapshot. Disposes the snapshots when the iteration ends. */
export async function* snapshotHeads(
  parts: readonly { readonly snapshot: KvSnapshot; readonly keys?: KeyPrefix | undefined }[],
  range: RangeOptions,
): AsyncGenerator<KeyHead, void, undefined> {
  try {
    for (const { snapshot, keys } of parts) {
      for await (const [key, head] of (snapshot as EngineSnapshot).heads(keys?.range(range) ?? range)) {
        if (head.expiresAt !== undefined) yield [keys?.strip(key) ?? key, head];
      }
    }
  } finally {
    for (const { snapshot } of parts) snapshot[Symbol.dispose]();
  }
}
