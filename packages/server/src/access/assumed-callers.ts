/**
 * A write in one round trip to the log. The caller is identified from the replica as it is, without a barrier, and the commit
 * carries the versions of the API key's records as conditions: so the log decides whether the key was valid at the write.
 * A request that ends before such a commit, or whose conditions fail, is handled again after a barrier.
 */
import { keysOfRevocation, keysOfValidity } from '@htkv/auth/internal';
import type { ClusterStore } from '@htkv/cluster';
import {
  errorCode,
  type Commit,
  type CommitOptions,
  type ConditionInput,
  type SingleInput,
} from '@htkv/engine';
import { AUTH_KEYS } from '@htkv/store/internal';
import type { FastifyReply, FastifyRequest, RouteOptions } from 'fastify';

import type { RequestWriter } from '../data/writer.ts';
import type { HttpServer } from '../http/schema-types.ts';
import type { AccessControl } from './access-control.ts';
import type { Caller } from './caller.ts';
import { isInContact } from './consistency.ts';
import { UNIDENTIFIED, type Exchange, type GuardedRequest } from './exchange.ts';
import { needsOf, requireScope } from './route-scope.ts';

/** Nothing was written, and the request needs a barrier. */
export class NeedsBarrier extends Error {}

/** Refusals before the log. The conditions may be what makes a commit too large, and an earlier try may have found space. */
const NOT_SENT: ReadonlySet<string | undefined> = new Set(['CLUSTER_COMMIT_TOO_LARGE', 'CLUSTER_NO_SPACE']);

/** A namespace decides by what it reads, so it needs a barrier anyway. */
export function mayAssumeCaller({ schema, url }: Pick<RouteOptions, 'schema' | 'url'>): boolean {
  return (schema?.isOneCommit === true || schema?.isCommitGroup === true) && !url.startsWith('/ns/');
}

export class AssumedCallers {
  readonly #cluster: ClusterStore;
  readonly #access: AccessControl;
  readonly #isOpen: boolean;

  constructor(cluster: ClusterStore, access: AccessControl, isOpen: boolean) {
    this.#cluster = cluster;
    this.#access = access;
    this.#isOpen = isOpen;
  }

  /** Sets `assumed` of the exchange, unless the replica would refuse the request: it may lack the change that allows it. */
  async assume(request: FastifyRequest): Promise<void> {
    const { exchange } = request;
    // At a node that may be cut off, a barrier keeps the outcome known: nothing is written.
    if (!isInContact(this.#cluster)) return;
    try {
      await this.#identify(request);
      exchange.assumed = this.#conditionsFor(exchange.caller);
    } catch {
      // The check after the barrier reports the reason.
    }
    if (exchange.assumed === undefined) exchange.caller = UNIDENTIFIED;
  }

  /**
   * For a write that cannot be tried again: replaces the conditions of an assumed caller by ones that the noting of `lastUsed`
   * does not fail. False if its API key has changed since it was checked.
   */
  assumeForGood(exchange: Exchange): boolean {
    const { assumed, caller } = exchange;
    if (assumed === undefined || !this.#holds(assumed)) return false;
    if (caller.keyId !== undefined)
      exchange.assumed = this.#unchanged(keysOfRevocation(caller.keyId, caller.check!.ownerId));
    return true;
  }

  /** Whether the conditions of an assumed caller hold after a barrier. Rejects with `CLUSTER_UNAVAILABLE`. */
  async isStillValid(exchange: Exchange): Promise<boolean> {
    const assumed = exchange.assumed!;
    if (assumed.length === 0) return true;
    // If the barrier fails, the request does not wait for a second one.
    exchange.assumed = undefined;
    await this.#cluster.reach();
    exchange.assumed = assumed;
    return this.#holds(assumed);
  }

  /** Identifies an assumed caller again, after a barrier. */
  confirm(request: GuardedRequest): Promise<void> | undefined {
    return request.exchange.assumed && this.#identifyAfterBarrier(request);
  }

  /** Wraps `writer`, so that its commit holds only if the assumed caller is unchanged. It rejects with {@link NeedsBarrier}. */
  writerFor({ exchange }: GuardedRequest, writer: RequestWriter): RequestWriter {
    if (exchange.assumed === undefined) return writer;
    const refuse = (): Promise<never> => Promise.reject(new NeedsBarrier());
    return {
      commit: (...commit) => this.#commit(exchange, writer, ...commit),
      increment: refuse,
      clear: refuse,
    };
  }

  /** Wraps the handlers of routes that are added from now on. `prepare` repeats the steps before a handler. */
  handleAgainIn(
    server: HttpServer,
    prepare: (request: FastifyRequest, reply: FastifyReply) => Promise<void>,
  ): void {
    server.addHook('onRoute', (route) => {
      if (!mayAssumeCaller(route) || route.schema?.isCommitGroup === true) return;
      const { handler } = route;
      route.handler = (request, reply) =>
        this.handle(
          request,
          () => handler.call(server, request, reply),
          () => prepare(request, reply),
        );
    });
  }

  /** Runs `handler`. If that fails for an assumed caller and has written nothing, it runs again after a barrier and `prepare`. */
  async handle<Result>(
    request: GuardedRequest,
    handler: () => Result | Promise<Result>,
    prepare: () => Promise<void>,
  ): Promise<Result> {
    const { exchange } = request;
    if (exchange.assumed === undefined) return handler();
    try {
      return await handler();
    } catch (error) {
      // `SERVER_BUSY`: the commit has met the mark of an earlier try, whose result the replica now has.
      const isUnwritten = error instanceof NeedsBarrier || errorCode(error) === 'SERVER_BUSY';
      if (exchange.assumed === undefined && !isUnwritten) throw error;
    }
    await this.#identifyAfterBarrier(request);
    await prepare();
    return handler();
  }

  async #identify(request: GuardedRequest): Promise<void> {
    await this.#access.identify(request);
    requireScope(request, needsOf(request.routeOptions));
  }

  async #identifyAfterBarrier(request: GuardedRequest): Promise<void> {
    request.exchange.assumed = undefined;
    request.exchange.caller = UNIDENTIFIED;
    await this.#cluster.reach();
    await this.#identify(request);
  }

  #conditionsFor({ keyId, check }: Caller): ConditionInput[] | undefined {
    const { replica, position } = this.#cluster;
    if (keyId === undefined) {
      if (this.#isOpen) return [];
      // The secret is created before the first API key, which ends the trust in this machine.
      return replica.has(AUTH_KEYS.secret) ? undefined : [{ key: AUTH_KEYS.secret }];
    }
    // The versions have to be those that the token was checked against.
    if (check?.position !== position) return undefined;
    return this.#unchanged(keysOfValidity(keyId, check.ownerId));
  }

  #unchanged(keys: readonly Uint8Array[]): ConditionInput[] {
    return keys.map((key) => ({ key, version: this.#cluster.replica.getEntry(key)?.version }));
  }

  #holds(conditions: readonly ConditionInput[]): boolean {
    return conditions.every(({ key, version }) => this.#cluster.replica.getEntry(key)?.version === version);
  }

  async #commit(
    exchange: Exchange,
    writer: RequestWriter,
    commands: readonly SingleInput[],
    options: CommitOptions,
  ): Promise<Commit> {
    const { assumed } = exchange;
    if (assumed === undefined) return writer.commit(commands, options);
    // From here on the write may be in the log, so no other failure may repeat it.
    exchange.assumed = undefined;
    let commit: Commit;
    try {
      commit = await writer.commit(commands, {
        ...options,
        conditions: [...(options.conditions ?? []), ...assumed],
      });
    } catch (error) {
      throw NOT_SENT.has(errorCode(error)) ? new NeedsBarrier() : error;
    }
    // The replica is past the commit, and versions only grow: what holds now has held at the commit.
    if (commit.applied || this.#holds(assumed)) return commit;
    throw new NeedsBarrier();
  }
}
