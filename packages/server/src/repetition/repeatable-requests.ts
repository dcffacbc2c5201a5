/**
 * `Idempotency-Key`: a write whose answer was lost can be sent again. Its result is kept for ten minutes, and every request of
 * the same client with the same key is answered from that.
 */
import { createHash } from 'node:crypto';
import { finished } from 'node:stream';
import { callbackify } from 'node:util';

import type { DurabilityOption } from '@htkv/engine';
import type { FastifyReply, FastifyRequest } from 'fastify';

import type { LoneWrites, Writer } from '../data/lone-writes.ts';
import { ANSWERS } from '../data/own-records.ts';
import { answeredElsewhere, HttpFailure, invalidRequest, notSupported } from '../http-failure.ts';
import type { HttpServer } from '../schema-types.ts';
import { settleReads, type ServedStore } from '../served-store.ts';
import { decodeKeptWrite, type KeptWrite } from './kept-write.ts';
import { MarkedStore } from './marked-store.ts';
import { countBehindMark, writerBehindMark } from './write-behind-mark.ts';

/** Routes whose writes can be sent again. */
const REPEATABLE = /^(?:\/ns\/:namespace)?\/(?:kv|values|counters|batch|entries)\b/;

const KEPT_MS = 10 * 60 * 1000;

/** A thread that has made a write and not kept its result for so long has died in between. */
const UNANSWERED_MS = 60_000;

/** How a request with the header writes: once, and if it was sent before, not at all. */
interface Repeatable {
  /** Writes to the store, or to one of its namespaces. */
  writerFor(namespace: Writer | undefined): Writer;
  count(write: () => Promise<number>, options: DurabilityOption): Promise<number>;
}

export class RepeatableRequests {
  readonly #store: ServedStore;
  readonly #writes: LoneWrites;
  readonly #run: string;
  readonly #requests = new WeakMap<FastifyRequest, Repeatable>();
  /** Requests that this thread is answering, by the keys of their marks. */
  readonly #running = new Map<string, Promise<void>>();

  /** `run` is the same in all threads of the server. */
  constructor(store: ServedStore, writes: LoneWrites, run: string) {
    this.#store = store;
    this.#writes = writes;
    this.#run = run;
  }

  /** Makes the write of a request; of one that was sent before, it only returns the first result. */
  writerFor(request: FastifyRequest, namespace?: Writer): Writer {
    return this.#requests.get(request)?.writerFor(namespace) ?? namespace ?? this.#writes;
  }

  /** As {@link writerFor}, for a write of several steps that returns how many keys it has changed. */
  count(request: FastifyRequest, write: () => Promise<number>, options: DurabilityOption): Promise<number> {
    return this.#requests.get(request)?.count(write, options) ?? write();
  }

  /** Heeds the header in the routes of `server`, and refuses it in those whose writes cannot be sent again. */
  heedIn(server: HttpServer): void {
    const begin = callbackify(async (request: FastifyRequest, reply: FastifyReply, name: string) => {
      this.#requests.set(request, await this.#begin(request, reply, name));
    });
    server.addHook('preHandler', (request, reply, done) => {
      const name = nameOf(request);
      // Other requests do not pay for a promise.
      if (name === undefined) done();
      else begin(request, reply, name, (error) => done(error ?? undefined));
    });
  }

  async #begin(request: FastifyRequest, reply: FastifyReply, name: string): Promise<Repeatable> {
    if (!this.#store.supports.systemKeys) throw notSupported('Idempotency-Key');
    const { headers } = request;
    const key = digestOf([headers.authorization ?? '', name]);
    for (let other = this.#running.get(key); other !== undefined; other = this.#running.get(key)) await other;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#running.set(key, promise);
    // Also if the client has gone meanwhile.
    finished(reply.raw, () => {
      this.#running.delete(key);
      resolve();
    });
    const conditions = [headers['if-match'] ?? '', headers['if-none-match'] ?? ''];
    const digest = digestOf([request.method, request.originalUrl, ...conditions, bodyOf(request)]);
    const answers = this.#store.system(ANSWERS);
    const entry = await answers.getEntry(key);
    if (entry !== undefined) {
      const kept = decodeKeptWrite(entry.value);
      const isNew = kept.run === this.#run && Date.now() - entry.timestamp < UNANSWERED_MS;
      if (kept.commit === undefined && isNew) throw answeredElsewhere();
      const writer = replayOf(kept, digest);
      await settleReads(this.#store);
      reply.header('idempotency-replayed', 'true');
      return { writerFor: () => writer, count: async () => kept.sum! };
    }
    const mark = { key, kept: { request: digest, run: this.#run }, expiresAt: Date.now() + KEPT_MS };
    return {
      writerFor: (namespace) =>
        namespace === undefined
          ? new MarkedStore(this.#store, this.#writes, mark)
          : writerBehindMark(namespace, answers, mark),
      count: (write, options) => countBehindMark(write, answers, mark, options),
    };
  }
}

function nameOf(request: FastifyRequest): string | undefined {
  const { method, headers } = request;
  const name = headers['idempotency-key'];
  if (name === undefined || method === 'GET' || method === 'HEAD') return undefined;
  if (!REPEATABLE.test(request.routeOptions.url ?? '')) {
    throw invalidRequest('expected no Idempotency-Key: this route may write in several steps');
  }
  if (typeof name === 'string' && name.length > 0 && name.length <= 255) return name;
  throw invalidRequest('expected Idempotency-Key to have 1 to 255 characters');
}

function bodyOf({ body }: FastifyRequest): string | Uint8Array {
  return body instanceof Uint8Array ? body : (JSON.stringify(body) ?? '');
}

function digestOf(parts: readonly (string | Uint8Array)[]): string {
  const hash = createHash('sha256');
  // The length keeps the parts apart.
  for (const part of parts) hash.update(`${part.length} `).update(part);
  return hash.digest('base64url');
}

function replayOf({ request, commit, sum }: KeptWrite, digest: string): Writer {
  if (request !== digest) {
    throw new HttpFailure(422, 'SERVER_KEY_REUSED', 'expected another Idempotency-Key for another request');
  }
  if (commit === undefined) {
    throw new HttpFailure(
      409,
      'SERVER_ANSWER_LOST',
      'the result of the write was lost in a crash; it is not made again',
    );
  }
  return { commit: async () => commit, increment: async () => sum! };
}
