/** What one request may do with the keys of the store or of a namespace, by its present caller, and the memory that its reads take. */
import type { RangeOptions } from '@htkv/engine';

import type { Reach } from '../data/given-stamps.ts';
import type { Access, Permission } from '../data/user-data.ts';
import type { Exchange } from './exchange.ts';
import { RequestMemory, SMALL_BYTES } from './request-memory.ts';
import type { Quota } from './quota.ts';

export class RequestPermission implements Permission {
  readonly #exchange: Exchange;
  readonly #namespace: string | undefined;
  readonly #memory: Quota;
  #held: RequestMemory | undefined;

  constructor(exchange: Exchange, namespace: string | undefined, memory: Quota) {
    this.#exchange = exchange;
    this.#namespace = namespace;
    this.#memory = memory;
  }

  key(access: Access, key: Uint8Array): boolean {
    return this.#exchange.caller.mayUseKey(access, this.#namespace, key);
  }

  range(access: Access, range: RangeOptions): boolean {
    return this.#exchange.caller.mayUseRange(access, this.#namespace, range);
  }

  reach(): Reach {
    const { caller } = this.#exchange;
    if (caller.hasRole('admin')) return 'admin';
    return caller.hasRole('write') ? 'all' : 'some';
  }

  hold(bytes: number): void {
    if (bytes > SMALL_BYTES) this.#held ??= new RequestMemory(this.#memory, this.#exchange);
    this.#held?.hold(bytes);
  }
}
