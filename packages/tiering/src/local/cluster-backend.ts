/**
 * A tier on a cluster. Moves and records go through the log, so all nodes have the same pointers. One node at a time runs a
 * job: the version of the system key `mover` is a condition of all its commits, so a node that was given up writes nothing.
 * The key `running` expires unless the job renews it, and keeps other nodes from taking over meanwhile.
 */
import { crc32 } from 'node:zlib';
import type { ApplyOutcome, KvStore, SingleInput } from '@htkv/engine';
import type { TierPort } from '@htkv/engine/internal';
import { tieringFailure } from '@htkv/object-store/internal';
import type { SetCommand } from '@htkv/state';

import { TIERING, type Backend } from './backend.ts';
import type { Holder } from './holders.ts';

const LEASE = 'tiering/lease';
const MOVER = 'mover';
const RUNNING = 'running';
const LEASE_MS = 30_000;
const TAKEN_OVER = 'another node took over the job while this node was unresponsive; try again later';

export class ClusterBackend implements Backend {
  readonly local: KvStore;
  readonly valueBytesMax: number;
  readonly movesSystemKeys = false;
  readonly #port: TierPort;
  readonly #lease: KvStore;
  /** The version of `mover`, while a job runs here. */
  #fence: number | undefined;

  constructor(cluster: KvStore, port: TierPort) {
    this.local = port.replica;
    this.valueBytesMax = port.valueBytesMax;
    this.#port = port;
    this.#lease = cluster.system(LEASE);
    port.every(LEASE_MS / 3, 'renewing the lease of the cold tier', () =>
      this.#fence === undefined ? undefined : this.sync(),
    );
  }

  get writes(): number {
    return this.#port.writes;
  }

  identityOf(text: string): number {
    return crc32(`${this.#port.logId} ${text}`);
  }

  async asMover<Result>(job: () => Promise<Result>, turnMs = 0): Promise<Result> {
    await this.#acquire(turnMs);
    let result: Result;
    try {
      await this.#port.keepAllValues(true);
      result = await job();
    } catch (error) {
      // A job that was given up may miss objects that its successor has removed, which is no loss.
      throw (await this.#release(true)) ? error : otherMover(TAKEN_OVER);
    }
    await this.#release(false);
    return result;
  }

  async writeRecords(commands: readonly SingleInput[]): Promise<void> {
    await this.#commit(commands.map((command) => ({ ...command, system: TIERING })));
  }

  move(_: Holder, moves: readonly SetCommand[]): Promise<readonly ApplyOutcome[]> {
    return this.#commit(moves);
  }

  /** The log is durable. This proves that the job has not been fenced off. */
  async sync(): Promise<void> {
    await this.#commit([]);
  }

  retire(): Promise<void> {
    return this.#port.keepAllValues(false);
  }

  close(): void {
    this.#port.attach(undefined);
  }

  /** Takes the lease. The commit also shows this node all that earlier movers have written. */
  async #acquire(turnMs: number): Promise<void> {
    const { node } = this.#port;
    const last = await this.#lease.getEntry(MOVER);
    const lastNode = last && new TextDecoder().decode(last.value);
    const isOther = last !== undefined && lastNode !== node;
    // A node knows only its own reads. If nodes took turns, a value would have to be read at all of them to stay.
    if (isOther && this.#port.now() - last.timestamp < turnMs)
      throw otherMover(`${lastNode} currently runs these jobs; run the job on that node`);
    const conditions = [
      { system: LEASE, key: MOVER, version: last?.version },
      // A lease of this node is that of its last process, or one whose release has failed.
      ...(isOther ? [{ system: LEASE, key: RUNNING, version: undefined }] : []),
    ];
    const mover = { type: 'set', system: LEASE, key: MOVER, value: node } as const;
    const { applied, versions } = await this.#port.commit([mover, this.#renewal()], { conditions });
    if (!applied) throw otherMover(`${isOther ? lastNode : 'another node'} is running one; try again later`);
    this.#fence = versions[0];
  }

  /** Releases the lease. After a failure any node may have the next turn: it may reach the bucket. False if another node has taken over. */
  async #release(hasFailed: boolean): Promise<boolean> {
    const conditions = [{ system: LEASE, key: MOVER, version: this.#fence }];
    this.#fence = undefined;
    const keys = hasFailed ? [RUNNING, MOVER] : [RUNNING];
    const commands = keys.map((key): SingleInput => ({ type: 'delete', system: LEASE, key }));
    // If this fails, the lease expires.
    return (await this.#port.commit(commands, { conditions }).catch(() => undefined))?.applied ?? true;
  }

  /** Outside of a job, only settings are written and values brought back, which any node may do. */
  async #commit(commands: readonly SingleInput[]): Promise<readonly ApplyOutcome[]> {
    if (this.#fence === undefined) return (await this.#port.commit(commands, { atomic: 'perItem' })).outcomes;
    const conditions = [{ system: LEASE, key: MOVER, version: this.#fence }];
    const { applied, outcomes } = await this.#port.commit([...commands, this.#renewal()], {
      conditions,
      atomic: 'perItem',
    });
    if (!applied) throw otherMover(TAKEN_OVER);
    return outcomes.slice(0, -1);
  }

  #renewal(): SingleInput {
    return { type: 'set', system: LEASE, key: RUNNING, value: '', expiresAt: this.#port.now() + LEASE_MS };
  }
}

function otherMover(reason: string): Error {
  return tieringFailure(
    'TIERING_OTHER_MOVER',
    `only one node at a time can run a cold tier job, and ${reason}`,
  );
}
