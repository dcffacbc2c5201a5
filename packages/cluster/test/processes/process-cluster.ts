/** Three log servers and four nodes, each a process on a host of its own. Nodes that end are started again. */
import { ok } from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { startNatsServers, type Host, type NatsServers } from '@htkv/development/nats-servers';
import { until } from '@htkv/development/real-time';

import { Network } from './network.ts';
import { NodeProcess } from './node-process.ts';

const SERVERS = 3;
const MEBIBYTE = 1024 * 1024;

/** The node whose directory is the mount point of a small device. */
export const SMALL_NODE = 0;
export const NODES = [0, 1, 2, 3] as const;

export class ProcessCluster implements AsyncDisposable {
  readonly network: Network;
  readonly nats: NatsServers;
  readonly readLeases: boolean;
  /** The nodes that should be running. */
  readonly nodes = new Map<number, NodeProcess>();
  /** Rejects if a node ends for a reason that no fault explains. */
  readonly failure = Promise.withResolvers<never>();
  readonly #directory = mkdtempSync(join(tmpdir(), 'htkv-processes-'));
  readonly #bucket: string | undefined;
  #isDiskFull = false;

  static async start(hasTier = false, readLeases = false): Promise<ProcessCluster> {
    const network = await Network.create(SERVERS + NODES.length);
    return new ProcessCluster(
      network,
      await startNatsServers({ count: SERVERS, hosts: network.hosts }),
      hasTier,
      readLeases,
    );
  }

  private constructor(network: Network, nats: NatsServers, hasTier: boolean, readLeases: boolean) {
    this.readLeases = readLeases;
    this.#bucket = hasTier ? mkdtempSync(join(this.#directory, 'bucket-')) : undefined;
    this.network = network;
    this.nats = nats;
    mkdirSync(this.#dataDir(SMALL_NODE));
    network.run('mount -t tmpfs -o size=384m small "$1"', this.#dataDir(SMALL_NODE));
  }

  get serverHosts(): Host[] {
    return this.network.hosts.slice(0, SERVERS);
  }

  hostOf(node: number): Host {
    return this.network.hosts[SERVERS + node]!;
  }

  /** Starts the nodes that are not running, and resolves when all have caught up. */
  async startAll(): Promise<void> {
    for (const node of NODES) if (!this.nodes.has(node)) this.#start(node);
    await until(() => [...this.nodes.values()].every(({ isOpen }) => isOpen));
  }

  async kill(node: number): Promise<void> {
    const process = this.nodes.get(node);
    this.nodes.delete(node);
    await process?.kill();
  }

  /** Resolves with the node whose cold tier takes the `steps`-th step from now. */
  mover(steps: number): Promise<number> {
    return new Promise((resolve) => {
      for (const [node, process] of this.nodes)
        process.onTierStep = () => (steps -= 1) === 0 && resolve(node);
    });
  }

  /** Empties the directory of a node that is not running. */
  wipe(node: number): void {
    this.network.run('find "$1" -mindepth 1 -delete', this.#dataDir(node));
  }

  /** Keeps the small device full until its node has ended, and then frees it. Clients have to be writing. */
  async fillDisk(): Promise<void> {
    const junk = join(this.#dataDir(SMALL_NODE), '.junk');
    this.#isDiskFull = true;
    await until(() => {
      this.network.run('cat /dev/zero >>"$1" || true', junk);
      return !this.nodes.has(SMALL_NODE);
    });
    this.network.run('rm "$1"', junk);
    this.#isDiskFull = false;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(NODES.map((node) => this.kill(node)));
    await this.nats[Symbol.asyncDispose]();
    this.network[Symbol.dispose]();
    rmSync(this.#directory, { recursive: true });
  }

  #start(node: number): void {
    const options = {
      dataDir: this.#dataDir(node),
      bucket: this.#bucket,
      servers: this.nats.urls,
      node: `node-${node}`,
      create: { logBytes: 32 * MEBIBYTE },
      timeoutMs: 5_000,
      readLeases: this.readLeases,
      engine: { memoryBudget: 64 * MEBIBYTE, historyMs: 0, compactionIntervalMs: 2_000 },
    };
    const process = new NodeProcess(options, this.hostOf(node).prefix);
    this.nodes.set(node, process);
    const supervise = async (): Promise<void> => {
      const reason = await process.ended;
      if (this.nodes.get(node) !== process) return;
      this.nodes.delete(node);
      const isForSpace = ['CLUSTER_DIVERGED', 'STORAGE_NO_SPACE'].includes(reason?.code ?? '');
      if (isForSpace && node === SMALL_NODE && this.#isDiskFull) return;
      ok(reason?.code === 'CLUSTER_BEHIND', `node ${node} has ended: ${reason?.message}`);
      this.#start(node);
    };
    supervise().catch(this.failure.reject);
  }

  #dataDir(node: number): string {
    return join(this.#directory, `node-${node}`);
  }
}
