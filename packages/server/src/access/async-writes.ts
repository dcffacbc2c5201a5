/**
 * `Prefer: respond-async` at a node: an unconditional write gets 202 once it is queued for the log. The queue is bounded, and
 * beyond that a write is acknowledged as if it had no preference. Queued writes keep their order, also among the node's others.
 */
import { setImmediate } from 'node:timers/promises';

import type { ClusterStore } from '@htkv/cluster';
import type { Commit } from '@htkv/engine';
import type { FastifyReply, FastifyRequest } from 'fastify';

import type { SharedCounts } from '../counts/shared-counts.ts';
import { KEY_WRITE_HEADERS } from '../wire/headers.ts';
import { NeedsBarrier, type AssumedCallers } from './assumed-callers.ts';
import { declaredBytes } from './route-scope.ts';

/** These bound what a killed node loses. A link of 1 MB/s has to carry a full queue both ways before its writes time out. */
const WRITES_MAX = 1_000;
const BYTES_MAX = 4 * 1024 * 1024;

const RESPOND_ASYNC = /(?:^|,)\s*respond-async\s*(?:[,;]|$)/i;
/** Their point is in the response. */
const NEED_RESULT = KEY_WRITE_HEADERS.map((name) => name.toLowerCase());

export class AsyncWrites {
  readonly #cluster: ClusterStore | undefined;
  readonly #callers: AssumedCallers | undefined;
  readonly #counts: SharedCounts;
  #writes = 0;
  #bytes = 0;
  /** Resolves when all writes so far have their results. */
  #settled: Promise<unknown> = Promise.resolve();

  constructor(cluster: ClusterStore | undefined, callers: AssumedCallers | undefined, counts: SharedCounts) {
    this.#counts = counts;
    this.#callers = callers;
    this.#cluster = cluster;
  }

  /** Makes the one commit of a request, which has no conditions in its body. Resolves with undefined if it has sent 202. */
  commit(
    request: FastifyRequest,
    reply: FastifyReply,
    write: () => Promise<Commit>,
  ): Promise<Commit | undefined> {
    const { headers, exchange } = request;
    // Only a node that is in contact with the log assumes a caller.
    if (exchange.assumed === undefined || !RESPOND_ASYNC.test(String(headers['prefer'] ?? '')))
      return write();
    const bytes = declaredBytes(request) ?? Infinity;
    // A second try would overtake later writes, so only a change of the API key may fail the commit.
    if (
      !this.#fits(bytes) ||
      NEED_RESULT.some((name) => name in headers) ||
      !this.#callers!.assumeForGood(exchange)
    )
      return write();
    // 202 precedes the commit that checks the caller. The commit of a caller that has changed fails, and gets its refusal.
    return this.#callers!.isStillValid(exchange).then((isValid) =>
      isValid && this.#fits(bytes) ? this.#enqueue(request, reply, write, bytes) : write(),
    );
  }

  /** Resolves when the replica has every write that was acknowledged before the call, or was queued here. */
  reach(): Promise<unknown> {
    const reached = this.#cluster!.reach();
    return this.#writes === 0 ? reached : Promise.all([reached, this.#settled]);
  }

  async flush(): Promise<void> {
    await this.#settled;
  }

  #fits(bytes: number): boolean {
    return this.#writes < WRITES_MAX && this.#bytes + bytes <= BYTES_MAX;
  }

  async #enqueue(
    request: FastifyRequest,
    reply: FastifyReply,
    write: () => Promise<Commit>,
    bytes: number,
  ): Promise<undefined> {
    const written = write();
    this.#writes += 1;
    this.#bytes += bytes;
    const ended = written
      .catch((error: unknown) => {
        if (reply.statusCode !== 202) return;
        this.#counts.add('asyncLost', 1);
        if (error instanceof NeedsBarrier)
          request.log.error(
            'a write accepted with status 202 was dropped because its API key was changed or revoked',
          );
        else
          request.log.error({ err: error }, 'a write accepted with status 202 failed later, and may be lost');
      })
      .finally(() => {
        this.#writes -= 1;
        this.#bytes -= bytes;
      });
    this.#settled = this.#settled.then(() => ended);
    // A commit that is refused before it is queued has rejected by then.
    await Promise.race([written, setImmediate()]);
    void reply.code(202).header('preference-applied', 'respond-async').send();
    return undefined;
  }
}
