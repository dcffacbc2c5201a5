/** What the reads and the jobs of a tier share. */
import type { Requests } from '@htkv/object-store/internal';

import type { SpareMemory } from '../base/spare-memory.ts';
import type { Backend } from '../local/backend.ts';
import type { ReadAges } from '../local/read-ages.ts';
import type { Records } from '../local/records.ts';
import type { ColdValues } from '../read/cold-values.ts';
import type { CheckedSettings } from '../settings/options.ts';

export interface TierContext {
  readonly backend: Backend;
  readonly reads: ReadAges;
  readonly objects: Requests;
  readonly records: Records;
  readonly values: ColdValues;
  readonly spare: SpareMemory;
  readonly settings: CheckedSettings;
  readonly now: () => number;
  /** Called before each step that a crash may separate from the next, with its name; for tests. */
  readonly onStep: (name: string) => void;
  /** Called with failures that no call reports. */
  readonly onFailure: (error: Error) => void;
  /** Throws once the tier is closed. */
  readonly requireOpen: () => void;
}
