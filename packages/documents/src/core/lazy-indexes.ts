/** The `by` of a transaction. It has eight functions for each index, and most transactions use none, so the first use makes them. */
import type { QuerySource } from '../read/query-source.ts';
import type { DocumentCore, Indexes } from './document-core.ts';

/** A proxy, because a getter that `{ ...users.in(tx) }` copies takes longer to define than the functions. */
export function lazyIndexes(core: DocumentCore, source: QuerySource): Indexes {
  return new Proxy({}, new FillOnUse(core, source));
}

class FillOnUse implements ProxyHandler<Indexes> {
  readonly #core: DocumentCore;
  #source: QuerySource | undefined;

  constructor(core: DocumentCore, source: QuerySource) {
    this.#core = core;
    this.#source = source;
  }

  get(target: Indexes, name: PropertyKey): unknown {
    return Reflect.get(this.#filled(target), name);
  }

  has(target: Indexes, name: PropertyKey): boolean {
    return name in this.#filled(target);
  }

  ownKeys(target: Indexes): (string | symbol)[] {
    return Reflect.ownKeys(this.#filled(target));
  }

  getOwnPropertyDescriptor(target: Indexes, name: PropertyKey): PropertyDescriptor | undefined {
    return Reflect.getOwnPropertyDescriptor(this.#filled(target), name);
  }

  preventExtensions(target: Indexes): boolean {
    return Reflect.preventExtensions(this.#filled(target));
  }

  #filled(target: Indexes): Indexes {
    if (this.#source !== undefined) this.#core.indexesIn(this.#source, target);
    this.#source = undefined;
    return target;
  }
}
