/** The names under which the declarations of the first release describe the calls of `SingleNodeEngine`. */
import type { KvEngine } from '@htkv/store';

export interface ConvenientEngine extends KvEngine, AsyncDisposable {
  close(): Promise<void>;
  closeSync(): void;
  [Symbol.asyncDispose](): Promise<void>;
}

export interface WritingEngine extends ConvenientEngine {}
