/**
 * A portable snapshot with the values of all shards, taken while clients write. The owners may overwrite a value before it is fetched, so each
 * node first pins its own state. This node keeps every value from then on, and so needs only those that the pins have.
 */
import type { Entry, KvSnapshot, PortableSnapshot } from '@htkv/engine';
import { isExpired } from '@htkv/state/internal';
import { TIER_KEYS } from '@htkv/store/internal';

import { clusterFailure } from '../base/failure.ts';
import { decodeJson, encodeJson } from '../log/json-message.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Members } from '../peers/members.ts';
import type { Dropper } from './dropper.ts';
import type { OffloadedValues } from './offloaded-values.ts';
import type { RemoteValues } from './remote-values.ts';
import { isStub } from './value-stub.ts';

/** Lists the backups that a node has under way. Pins of its other ones are released. */
interface PinRequest {
  readonly node: string;
  readonly ids: readonly string[];
}

interface PinResponse {
  readonly node: string;
  readonly index: number;
}

const SUBJECT = 'pin';
const PIN_MS = 1_000;
const RENEWAL_MS = 10_000;
const LEASE_MS = 60_000;

/** The states that this node keeps for the backups of others. */
export class Pins {
  readonly #pins = new Map<string, { readonly node: string; readonly snapshot: KvSnapshot; until: number }>();

  constructor({ name, log, replica, tasks }: ClusterNode) {
    log.serve(SUBJECT, async (request) => {
      tasks.throwIfStopped();
      const { node, ids } = decodeJson(request) as PinRequest;
      this.#release((id, pin) => pin.node === node && !ids.includes(id));
      for (const id of node === name ? [] : ids) {
        const snapshot = this.#pins.get(id)?.snapshot ?? replica.engine.snapshot();
        this.#pins.set(id, { node, snapshot, until: tasks.now() + LEASE_MS });
      }
      return encodeJson({ node: name, index: replica.index } satisfies PinResponse);
    });
    replica.onRewind = () => this.#pins.clear();
    tasks.every(RENEWAL_MS, 'releasing pins', () => this.#release((_, { until }) => until <= tasks.now()));
  }

  get snapshots(): KvSnapshot[] {
    return Array.from(this.#pins.values(), ({ snapshot }) => snapshot);
  }

  #release(isOver: (id: string, pin: { readonly node: string; readonly until: number }) => boolean): void {
    for (const [id, pin] of this.#pins) {
      if (!isOver(id, pin)) continue;
      this.#pins.delete(id);
      pin.snapshot[Symbol.dispose]();
    }
  }
}

export interface BackupContext {
  readonly node: ClusterNode;
  readonly members: Members;
  readonly values: RemoteValues;
  readonly offloaded: OffloadedValues;
  readonly dropper: Dropper;
  readonly randomId: () => string;
}

export class Backups {
  readonly #context: BackupContext;
  readonly #ids = new Set<string>();

  constructor(context: BackupContext) {
    this.#context = context;
    context.node.tasks.every(RENEWAL_MS, 'renewing pins', () => this.#ids.size > 0 && this.#pin());
  }

  /**
   * Takes a backup. It has the pointers of a cold tier, or with `withOffloaded` their values. Reading it
   * rejects with `CLUSTER_VALUE_UNAVAILABLE` if a value cannot be fetched.
   */
  async take(withOffloaded = false): Promise<PortableSnapshot> {
    const { node, dropper, randomId } = this.#context;
    const { replica, follower, tasks } = node;
    const id = randomId();
    const endHold = dropper.hold();
    let isOver = false;
    const end = (): void => {
      if (isOver) return;
      isOver = true;
      endHold();
      if (this.#ids.delete(id)) void this.#pin();
    };
    try {
      if (replica.engine.stats().hasValuesOutside) {
        this.#ids.add(id);
        // A pin that is ahead of the snapshot would lack what was overwritten in between.
        await follower.reach(await this.#pin(), tasks.now() + node.timeoutMs);
      }
      // A tier that begins during the backup may offload values of the snapshot; those are read back.
      const keepsPointers =
        !withOffloaded &&
        replica.engine.system(TIER_KEYS.system).count({ prefix: TIER_KEYS.objects, limit: 1 }) > 0;
      const snapshot: PortableSnapshot = await replica.engine.takeSnapshot({
        valueOf: (key, entry) => {
          const isPointer = entry.outside === true && !isStub(entry.outside, entry.value.length);
          if (isPointer && keepsPointers) return entry;
          return this.#valueOf(key, entry, snapshot.position.takenAt);
        },
        hasValuesOutside: keepsPointers,
      });
      return {
        position: snapshot.position,
        progress: snapshot.progress,
        record: (name, key) => snapshot.record(name, key),
        [Symbol.asyncIterator]: () => snapshot[Symbol.asyncIterator](),
        [Symbol.dispose]: () => {
          snapshot[Symbol.dispose]();
          end();
        },
      };
    } catch (error) {
      end();
      node.requireRunning();
      throw error;
    }
  }

  async #valueOf(key: Uint8Array, entry: Entry, now: number): Promise<{ value: Uint8Array }> {
    if (entry.outside !== true) return entry;
    // Only the version of an expired entry still counts, and its owners do not return its value.
    if (isExpired(entry, now)) return { value: new Uint8Array() };
    if (!isStub(entry.outside, entry.value.length))
      return { value: await this.#context.offloaded.read(entry) };
    const value = await this.#context.values.fetch(key, entry, () => true);
    if (value === undefined) throw clusterFailure('CLUSTER_VALUE_UNAVAILABLE');
    return { value };
  }

  /** Asks all nodes to pin their state, and resolves with the highest index of the nodes that respond. */
  async #pin(): Promise<number> {
    const { node, members } = this.#context;
    const missing = new Set(members.list.nodes);
    let highest = 0;
    const receive = (response: Uint8Array): boolean => {
      const pinned = decodeJson(response) as PinResponse;
      highest = Math.max(highest, pinned.index);
      missing.delete(pinned.node);
      return missing.size === 0;
    };
    const request = encodeJson({ node: node.name, ids: [...this.#ids] } satisfies PinRequest);
    await node.log.askAll(SUBJECT, request, PIN_MS, receive).catch(() => {});
    return highest;
  }
}
