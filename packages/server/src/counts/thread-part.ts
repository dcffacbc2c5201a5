/** What a server in one thread has in common with those of the other threads that serve the same store. */
import { randomUUID } from 'node:crypto';
import type { RequestListener } from 'node:http';

import { RequestDurations, type DurationFigures } from './request-durations.ts';
import { SharedCounts } from './shared-counts.ts';

export interface ThreadPart {
  readonly counts: SharedCounts;
  readonly durations: RequestDurations;
  /** Collects the request durations of the other threads. */
  readonly otherDurations: () => Promise<readonly DurationFigures[]>;
  /** The id of this run: the same in all threads, and new at each start of the program. */
  readonly run: string;
  /** Whether other threads listen on the same port. */
  readonly sharesPort: boolean;
  /** Forwards the requests that only the main thread handles; undefined in the main thread. */
  readonly handOn?: { readonly isNeeded: (url: string) => boolean; readonly respond: RequestListener };
}

/** The `ThreadPart` of a single-threaded server. */
export function onlyThread(): ThreadPart {
  return {
    counts: new SharedCounts(),
    durations: new RequestDurations(),
    otherDurations: async () => [],
    run: randomUUID(),
    sharesPort: false,
  };
}
