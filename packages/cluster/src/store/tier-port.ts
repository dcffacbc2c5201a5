/** What a cold tier needs of a node beyond `KvStore`. `TierPort` documents the members. */
import type { Commit, CommitOptions, PortableSnapshot, SingleInput, SingleNodeEngine } from '@htkv/engine';
import type { OffloadedReader, TierPort } from '@htkv/engine/internal';
import { commitCommand } from '@htkv/store/internal';
import { KEY_BYTES_MAX } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';

import { clusterFailure } from '../base/failure.ts';
import { COMMIT_BYTES_MAX, encodeCommit } from '../replica/check-commit.ts';
import type { RunningNode } from '../start/running-node.ts';

export class NodeTierPort implements TierPort {
  /** A value comes back in one commit, with its key and the tier's lease. */
  readonly valueBytesMax: number = COMMIT_BYTES_MAX - KEY_BYTES_MAX - 1_024;
  readonly replica: SingleNodeEngine;
  readonly node: string;
  readonly logId: string;
  readonly #running: RunningNode;

  constructor(running: RunningNode) {
    const { name, replica } = running.node;
    this.#running = running;
    this.replica = replica.engine;
    this.node = name;
    this.logId = replica.mark.id;
  }

  get writes(): number {
    return this.#running.offloaded.writes;
  }

  now(): number {
    return this.#running.node.now();
  }

  every(pauseMs: number, name: string, task: () => unknown): void {
    this.#running.node.tasks.every(pauseMs, name, task);
  }

  attach(reader: OffloadedReader | undefined): void {
    const { offloaded } = this.#running;
    if (reader !== undefined && offloaded.reader !== undefined)
      throw new ArgumentTypeError('this node already has a tier; close it first');
    offloaded.reader = reader;
  }

  keepAllValues(keeps: boolean): Promise<void> {
    return this.#running.members.keepAllValues(keeps);
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions): Promise<Commit> {
    const { node, monitor } = this.#running;
    const needsSpace = commands.some((command) => command.type === 'set' && command.move === 'inside');
    if (needsSpace && monitor.shortage !== undefined)
      throw clusterFailure('CLUSTER_NO_SPACE', monitor.shortage);
    return node.submit({ batch: encodeCommit(commitCommand(commands, options), true), requestId: undefined });
  }

  async takeFullSnapshot(): Promise<PortableSnapshot> {
    await this.#running.node.barrier();
    return this.#running.backups.take(true);
  }
}
