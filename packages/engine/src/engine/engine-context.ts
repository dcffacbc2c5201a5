/** What both key spaces of an engine share. */
import type { LogStore } from '@htkv/storage/internal';
import type { Reservations } from '@htkv/store/internal';

import type { Clock } from '../base/clock.ts';
import type { Environment } from '../base/environment.ts';
import type { Lifetime } from '../base/lifetime.ts';
import type { ReadMarks } from '../base/read-marks.ts';
import type { Committer } from '../commit/committer.ts';
import type { CheckedConfig } from '../config/store-config.ts';
import type { LeakedSnapshots } from '../read/snapshot.ts';
import type { OpenSources } from '../watch/open-sources.ts';
import type { Writes } from '../write/writes.ts';

/** @internal */
export interface EngineContext {
  readonly config: CheckedConfig;
  /** The default level of `*Sync` calls. */
  readonly syncDurability: CheckedConfig['durability'];
  readonly environment: Environment;
  readonly store: LogStore;
  readonly clock: Clock;
  readonly lifetime: Lifetime;
  readonly writes: Writes;
  readonly committer: Committer;
  readonly reservations: Reservations;
  readonly leaks: LeakedSnapshots;
  readonly sources: OpenSources;
  /** The read marks of both key spaces. In an attached thread, those of the thread that opened the engine. */
  marks: ReadMarks | undefined;
}
