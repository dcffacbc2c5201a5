/** A simulated node that is started again whenever it ends, as an init system would. */
import { ok } from 'node:assert/strict';

import type { ClusterOptions, ClusterStore } from '@htkv/cluster';
import { noteCoverage } from '@htkv/development/long-run';
import { CodedError, errorCode } from '@htkv/engine';
import type { TieredStore } from '@htkv/tiering';

import type { ReachedNode } from '../history/clients.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';
import type { SimulatedHost } from './simulated-host.ts';
import { openTier } from './simulated-tier.ts';

export class SupervisedNode {
  readonly name: string;
  readonly host: SimulatedHost;
  /** Undefined while it is down or starts. */
  store: ClusterStore | undefined;
  /** Whether its disk was full since its last start, which excuses errors of storage. */
  hasHadFullDisk = false;
  /** Whether its disk may have damage, which excuses errors of that. */
  mayBeDamaged = false;
  /** Whether it opens a cold tier, and runs its jobs again and again. */
  hasTier = false;
  /** Called before each step of those jobs. */
  onTierStep: (() => void) | undefined;
  readonly #cluster: SimulatedCluster;
  #tier: TieredStore | undefined;
  #jobs: Promise<void> | undefined;
  readonly #options: Partial<ClusterOptions>;
  readonly #fail: (error: unknown) => void;
  /** Rejects when the process is killed. Undefined while there is none. */
  #death: PromiseWithResolvers<never> | undefined;

  constructor(
    cluster: SimulatedCluster,
    name: string,
    options: Partial<ClusterOptions>,
    fail: (error: unknown) => void,
  ) {
    this.name = name;
    this.host = cluster.host(name);
    this.#cluster = cluster;
    this.#options = options;
    this.#fail = fail;
  }

  get reached(): ReachedNode | undefined {
    const { store } = this;
    const death = this.#death?.promise;
    if (store === undefined || death === undefined) return undefined;
    return {
      getEntry: (key) =>
        Promise.race([store.getEntry(key), death]).catch((error: unknown) => {
          // The last member has no other copy.
          const isExcused =
            this.mayBeDamaged && errorCode(error) === 'STORAGE_CORRUPT' && store.members.length === 1;
          if (isExcused) noteCoverage('reads excused by damage', 1);
          throw isExcused ? new CodedError('CLUSTER_VALUE_UNAVAILABLE', 'it is damaged') : error;
        }),
      commit: async (commands, options) => {
        const commit = await Promise.race([store.commit(commands, options), death]).catch(
          (error: unknown) => {
            // The history check then requires that the write was not applied.
            const isRefused = this.mayBeDamaged && errorCode(error) === 'CLUSTER_VALUE_UNAVAILABLE';
            if (isRefused) noteCoverage('writes refused for damage', 1);
            throw isRefused ? new CodedError('CLUSTER_UNAVAILABLE', 'its key is damaged') : error;
          },
        );
        if (options.requestId === undefined || this.#cluster.random.chance(0.9)) return commit;
        throw new CodedError('CLUSTER_OUTCOME_UNKNOWN', 'the response was lost on its way to the client');
      },
    };
  }

  /** Starts the node, unless it runs. */
  start(): void {
    if (this.#death !== undefined) return;
    const death = Promise.withResolvers<never>();
    death.promise.catch(() => {});
    this.#death = death;
    this.#supervise(death).catch(this.#fail);
  }

  crash(how: 'kill' | 'power' | 'wipe'): void {
    this.#death?.reject(new CodedError('CLUSTER_OUTCOME_UNKNOWN', 'the node was killed'));
    this.#death = undefined;
    this.store = undefined;
    this.host.crash(how);
    this.closeTier();
  }

  /** Resolves when its tier runs no more jobs. */
  async endJobs(): Promise<void> {
    this.hasTier = false;
    await this.#jobs;
  }

  /** Releases the real timers of the tier. A job of a dead process never ends. */
  closeTier(): void {
    void this.#tier?.close();
    this.#tier = undefined;
  }

  async #runJobs(store: ClusterStore, death: PromiseWithResolvers<never>): Promise<void> {
    const { random, time } = this.#cluster;
    const onFailure = (): void => {};
    const tiered = await openTier(this.#cluster, store, { onFailure, onStep: () => this.onTierStep?.() });
    if (this.#death !== death) return tiered.close();
    this.#tier = tiered;
    const { tier } = tiered;
    const jobs = [
      () => tier.migrate(0),
      () => tier.migrate(0),
      () => tier.collectGarbage(),
      () => tier.erase(),
    ];
    const run = async (): Promise<void> => {
      while (this.#tier === tiered && this.hasTier) {
        await random
          .pick<() => Promise<unknown>>(jobs)()
          .catch((error: unknown) => {
            const isExcused = this.#tier !== tiered || this.hasHadFullDisk;
            if (isExcused) noteCoverage('tier failures excused by a stop or a full disk', 1);
            ok(
              isExcused || /^(CLUSTER_|TIERING_OTHER_MOVER|ENGINE_CLOSED)/.test(errorCode(error) ?? ''),
              error as Error,
            );
          });
        await time.sleep(random.below(6_000));
      }
    };
    this.#jobs = run().catch(this.#fail);
  }

  async #supervise(death: PromiseWithResolvers<never>): Promise<void> {
    const run = async (): Promise<Error> => {
      const store = await this.#cluster.open(this.name, this.#options);
      while (this.hasTier && this.#tier === undefined && this.#death === death) {
        // The log may be out of reach.
        await this.#runJobs(store, death).catch((error: unknown) => {
          if (!/^CLUSTER_(UNAVAILABLE|OUTCOME_UNKNOWN)$/.test(errorCode(error) ?? '')) throw error;
        });
      }
      if (this.#death === death) this.store = store;
      return store.ended;
    };
    while (this.#death === death) {
      this.hasHadFullDisk = this.host.disk.capacity < Infinity;
      const reason = await run().catch((error: unknown) => error as Error);
      if (this.#death !== death) return;
      this.store = undefined;
      this.closeTier();
      const allowed = ['CLUSTER_BEHIND', 'CLUSTER_CLOSED'];
      if (this.hasHadFullDisk) allowed.push('CLUSTER_DIVERGED', 'STORAGE_NO_SPACE');
      if (this.mayBeDamaged) allowed.push('STORAGE_CORRUPT');
      ok(allowed.includes(errorCode(reason) ?? ''), reason);
      await this.#cluster.time.sleep(1_000);
    }
  }
}
