/** Keys, versions and expiry times of snapshots of engines, without their values. */
import type { RangeOptions } from '../input/range.ts';
import type { KeyHead } from '../watch/expiries.ts';
import type { KeyPrefix } from './key-prefix.ts';

/** The snapshot of an engine for a watch with `expiry`. */
export interface ExpirySnapshot extends Disposable {
  heads(range: RangeOptions): AsyncIterable<KeyHead>;
  /** Throws `ENGINE_SEQUENCE_COMPACTED` if expired entries that it should show may have been removed. */
  requireExpired(): void;
}

/** With `keys`, only those of that view of a snapshot. Disposes the snapshots when the iteration ends. */
export async function* snapshotHeads(
  parts: readonly { readonly snapshot: ExpirySnapshot; readonly keys?: KeyPrefix | undefined }[],
  range: RangeOptions,
): AsyncGenerator<KeyHead, void, undefined> {
  try {
    for (const { snapshot, keys } of parts) {
      snapshot.requireExpired();
      for await (const [key, head] of snapshot.heads(keys?.range(range) ?? range)) {
        if (head.expiresAt !== undefined) yield [keys?.strip(key) ?? key, head];
      }
      snapshot.requireExpired();
    }
  } finally {
    for (const { snapshot } of parts) snapshot[Symbol.dispose]();
  }
}
