/** The system keys of an engine, as the namespaces over a tier see them. */
import type { KvStore } from '@htkv/engine';

import { valueBytesOf } from '../format/pointer.ts';
import { holdersOf, type KeySpace } from '../local/holders.ts';
import { TieredView, type ViewContext } from './tiered-view.ts';

export class NamespaceView extends TieredView {
  readonly #space: KeySpace;

  constructor(context: ViewContext, systemKeys: KvStore) {
    super(context, systemKeys);
    this.#space = holdersOf(systemKeys).next().value!.space;
    // From now on the engine marks reads of system keys too.
    this.#space.readMarks();
  }

  /** The version of a key and the length of its value, without a request or a mark. A namespace looks for this method. */
  sizeOf(key: Uint8Array):
    | {
        readonly version: number;
        readonly expiresAt?: number | undefined;
        readonly value: { readonly length: number };
      }
    | undefined {
    const entry = this.#space.getHeld(key);
    return entry?.outside === true
      ? { version: entry.version, expiresAt: entry.expiresAt, value: { length: valueBytesOf(entry.value) } }
      : entry;
  }

  /** The engine's time, by which the entries of a namespace expire. */
  protected override now(): number {
    return (this.#space as KeySpace & { now(): number }).now();
  }
}
