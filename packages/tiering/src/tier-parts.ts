/** What the jobs of a tier share. */
import type { KvStore } from '@htkv/engine';

import type { ColdValues } from './cold-values.ts';
import type { ObjectStore } from './objects/object-store.ts';
import type { CheckedSettings } from './options.ts';
import type { ReadAges } from './read-ages.ts';
import type { Records } from './records.ts';
import type { SpareMemory } from './spare-memory.ts';

export interface TierParts {
  /** The store below the tier. */
  readonly store: KvStore;
  readonly reads: ReadAges;
  readonly objects: ObjectStore;
  readonly records: Records;
  readonly values: ColdValues;
  readonly spare: SpareMemory;
  readonly settings: CheckedSettings;
  readonly now: () => number;
  /** Called before each step that a crash may separate from the next, with its name; for tests. */
  readonly onStep: (name: string) => void;
  /** A signal for a request that may take so long; it ends with the tier too. */
  readonly within: (milliseconds: number) => AbortSignal;
  /** Throws once the tier is closed. */
  readonly requireOpen: () => void;
}
