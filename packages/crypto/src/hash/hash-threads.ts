/**
 * The pool of threads for hashes that the runtime cannot compute off the calling thread.
 *
 * Each thread that hashes has a pool: the main thread one of up to three, every other thread a single one, because a
 * program may have many of these. Threads are started on demand and reused. If one dies, its job fails, and the next
 * job gets a new one; if one cannot be started, its job fails, too.
 */

import { availableParallelism } from 'node:os';
import { isMainThread } from 'node:worker_threads';
import { CodedError } from '@htkv/base';
import type { HashJob, HashResult } from './hash-job.ts';
import { HashThread } from './hash-thread.ts';

/** Maximum number of threads. */
const threadsMax = isMainThread ? Math.min(3, availableParallelism()) : 1;

interface Waiting {
  readonly resolve: (thread: HashThread) => void;
  readonly reject: (error: Error) => void;
}

const idle: HashThread[] = [];
const waiting: Waiting[] = [];

/** Invariant: the number of idle threads and of threads in use. */
let threadCount = 0;

/**
 * Computes on a thread of the pool, when one is free. Rejects with `CRYPTO_HASHER_FAILED` if it dies or does not
 * start.
 */
export async function computeOnThread(job: HashJob): Promise<HashResult> {
  const thread = await acquire();
  try {
    return await thread.compute(job);
  } finally {
    release(thread);
  }
}

async function acquire(): Promise<HashThread> {
  for (let thread = idle.pop(); thread !== undefined; thread = idle.pop()) {
    if (!thread.isGone) return thread;
    threadCount -= 1;
  }
  if (threadCount < threadsMax) return start();
  return await new Promise((resolve, reject) => {
    waiting.push({ resolve, reject });
  });
}

/** Starts another thread. Throws `CRYPTO_HASHER_FAILED` if the system refuses. */
function start(): HashThread {
  let thread: HashThread;
  try {
    thread = new HashThread();
  } catch (cause) {
    throw new CodedError('CRYPTO_HASHER_FAILED', "cannot start a hashing thread; see the error's cause", {
      cause,
    });
  }
  threadCount += 1;
  return thread;
}

function release(thread: HashThread): void {
  if (!thread.isGone) {
    const next = waiting.shift();
    if (next === undefined) idle.push(thread);
    else next.resolve(thread);
    return;
  }
  threadCount -= 1;
  // Start threads for waiting jobs, or fail them: if this was the last thread, no other release would serve them.
  while (threadCount < threadsMax) {
    const next = waiting.shift();
    if (next === undefined) return;
    try {
      next.resolve(start());
    } catch (error) {
      if (threadCount > 0) {
        waiting.unshift(next);
        return;
      }
      next.reject(error as CodedError);
    }
  }
}
