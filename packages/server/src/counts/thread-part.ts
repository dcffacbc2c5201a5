/** What a server in one thread has in common with those of the other threads that serve the same store. */
import { randomUUID } from 'node:crypto';
import type { RequestListener } from 'node:http';

import { RequestDurations, type DurationFigures } from './request-durations.ts';
import { SharedCounts } from './shared-counts.ts';

export interface ThreadPart {
  readonly counts: SharedCounts;
  readonly durations: RequestDurations;
  /** Those of the other threads. */
  readonly otherDurations: () => Promise<readonly DurationFigures[]>;
  /** The same in all threads, and another one each time the program starts. */
  readonly run: string;
  /** Whether other threads listen on the same port. */
  readonly sharesPort: boolean;
  /** Answers the requests that are not for this thread; undefined if all are. */
  readonly handOn?: { readonly isNeeded: (url: string) => boolean; readonly answer: RequestListener };
}

/** That of a server which has one thread. */
export function onlyThread(): ThreadPart {
  return {
    counts: new SharedCounts(),
    durations: new RequestDurations(),
    otherDurations: async () => [],
    run: randomUUID(),
    sharesPort: false,
  };
}
