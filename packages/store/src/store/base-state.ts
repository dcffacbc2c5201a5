/** What all held states have in common. */
import { unsupported } from '../base/failure.ts';
import { BACKEND } from '../base/identity.ts';
import type { RangeOptions } from '../input/range.ts';
import type { SkippedRange } from '../read/long-reads.ts';
import { PLAIN_BACKEND, type Backend } from './backend.ts';
import { BaseStore } from './base-store.ts';
import type { HeldState } from './held-state.ts';
import type { StoreSupport } from './kv-store.ts';
import type { LentReads } from './local-store.ts';

const SUPPORTS: StoreSupport = {
  writes: false,
  ranges: true,
  watch: false,
  synchronous: false,
  systemKeys: false,
};

export abstract class BaseState extends BaseStore implements HeldState {
  readonly supports: StoreSupport = SUPPORTS;
  readonly lent: LentReads | undefined;

  constructor(lent?: LentReads) {
    super();
    this.lent = lent;
  }

  abstract skip(range: RangeOptions): Promise<SkippedRange>;
  abstract release(): void;

  /** @internal */
  get [BACKEND](): Backend {
    return { ...PLAIN_BACKEND, skip: (range) => this.skip(range) };
  }

  override async count(range: RangeOptions = {}): Promise<number> {
    return (await this.skip(range)).count;
  }

  commit(): never {
    throw unsupported('writes to a snapshot');
  }

  watch(): never {
    throw unsupported('watches of a snapshot');
  }

  async close(): Promise<void> {
    this.release();
  }
}
