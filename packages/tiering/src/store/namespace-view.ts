/** The system keys of an engine, as the namespaces over a tier see them. */
import type { KvStore } from '@htkv/engine';
import type { KeySpace } from '@htkv/engine/internal';
import { clockOf, type OffloadedKeys, type SizedEntry } from '@htkv/store/internal';

import { valueBytesOf } from '../format/pointer.ts';
import { holdersOf } from '../local/holders.ts';
import { TieredView, type TieredViewContext } from './tiered-view.ts';

export class NamespaceView extends TieredView implements OffloadedKeys {
  readonly #space: KeySpace;
  readonly #now: () => number;

  constructor(context: TieredViewContext, systemKeys: KvStore) {
    super(context, systemKeys);
    this.#space = holdersOf(systemKeys).next().value!.space;
    this.#now = clockOf(this.#space);
    // From now on the engine marks reads of system keys too.
    this.#space.readMarks();
  }

  /** Makes no request, and does not mark the key as read. */
  sizeOf(key: Uint8Array): SizedEntry | undefined {
    const entry = this.#space.getHeld(key);
    return entry?.outside === true
      ? { version: entry.version, expiresAt: entry.expiresAt, value: { length: valueBytesOf(entry.value) } }
      : entry;
  }

  /** The engine's time, by which the entries of a namespace expire. */
  protected override now(): number {
    return this.#now();
  }
}
