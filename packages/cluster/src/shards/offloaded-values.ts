/** Reads the values that a cold tier has offloaded. Every node has their pointers, and reads them with a tier of its own. */
import type { Entry } from '@htkv/engine';
import type { OffloadedReader } from '@htkv/engine/internal';
import { errorCode, type BatchCommand } from '@htkv/state';
import { valueOutside } from '@htkv/state/internal';

import type { ClusterNode } from '../node/cluster-node.ts';
import { isUnchanged } from './value-stub.ts';

export class OffloadedValues {
  /** Undefined while no tier is open on this node. */
  reader: OffloadedReader | undefined;
  /** The number of commands on user keys that the replica has applied, without moves. */
  writes = 0;
  readonly #node: ClusterNode;

  constructor(node: ClusterNode) {
    this.#node = node;
    node.replica.onBatch.add((batch) => this.#count(batch));
  }

  /** The value at the pointer of `entry`. Rejects with a code of the tier, or `STORAGE_VALUE_OUTSIDE` without one. */
  async read(entry: Entry): Promise<Uint8Array> {
    if (this.reader === undefined) throw valueOutside();
    return this.reader.read(entry);
  }

  /**
   * The value at the pointer of `entry`; undefined if the object is gone because the entry has changed since.
   * Rejects with a code of the tier, or `STORAGE_VALUE_OUTSIDE` without one.
   */
  async readCurrent(key: Uint8Array, entry: Entry): Promise<Uint8Array | undefined> {
    try {
      return await this.read(entry);
    } catch (error) {
      if (errorCode(error) === 'TIERING_OBJECT_MISSING') {
        // This replica may lag behind the mover.
        await this.#node.barrier();
        if (!isUnchanged(entry, this.#node.replica.engine.getHeld(key))) return undefined;
      }
      this.reader?.onFailure(error as Error);
      throw error;
    }
  }

  #count({ commands }: BatchCommand): void {
    for (const command of commands) {
      if (command.system === true) continue;
      if (command.type === 'delete' || command.move === undefined) this.writes += 1;
      else if (command.move === 'inside') this.reader?.onReturn(command.key);
    }
  }
}
