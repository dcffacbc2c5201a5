/** The states that a server holds for its clients, by id. They are in the memory of one server's main thread. */
import { randomBytes } from 'node:crypto';

import { realTime, stateLost, type HeldState } from '@htkv/store/internal';

import { HttpFailure } from '../base/http-failure.ts';

/** Who may use a snapshot, and for which keys. */
export interface SnapshotOwner {
  /** Undefined for all callers without a token. */
  readonly keyId: string | undefined;
  /** The served store, or that of a namespace. */
  readonly store: object;
}

export interface SnapshotLimits {
  readonly perCaller: number;
  readonly total: number;
}

interface Held extends SnapshotOwner {
  readonly state: HeldState;
  wasUsed: boolean;
}

const LIMITS: SnapshotLimits = { perCaller: 1024, total: 16_384 };
/** A snapshot is released after one such period without a request, or at most two. */
const IDLE_MS = 60_000;
/** The holder's name, then the secret. */
const ID = /^([\w-]{8})[\w-]{24}$/;

export class HeldSnapshots {
  readonly #name = randomBytes(6).toString('base64url');
  readonly #limits: SnapshotLimits;
  /** Like the ids of each caller, in the order of their last use. */
  readonly #held = new Map<string, Held>();
  readonly #idsByCaller = new Map<string | undefined, Set<string>>();
  #stopTimer: (() => void) | undefined;

  constructor(limits: SnapshotLimits = LIMITS) {
    this.#limits = limits;
  }

  /** Takes ownership of `state`, and returns its id. At a limit, it releases the snapshot that was used least recently. */
  add(state: HeldState, owner: SnapshotOwner): string {
    const id = this.#name + randomBytes(18).toString('base64url');
    const own = this.#idsByCaller.get(owner.keyId) ?? new Set();
    this.#idsByCaller.set(owner.keyId, own.add(id));
    this.#held.set(id, { ...owner, state, wasUsed: true });
    if (own.size > this.#limits.perCaller) this.#release(own.values().next().value!);
    if (this.#held.size > this.#limits.total) this.#release(this.#held.keys().next().value!);
    this.#stopTimer ??= realTime.every(IDLE_MS, () => this.releaseIdle());
    return id;
  }

  /** Throws `ENGINE_SNAPSHOT_LOST`. */
  use(id: string, owner: SnapshotOwner): HeldState {
    const held = this.#find(id, owner);
    if (held === undefined) throw snapshotLost();
    held.wasUsed = true;
    this.#held.delete(id);
    this.#held.set(id, held);
    const own = this.#idsByCaller.get(held.keyId)!;
    own.delete(id);
    own.add(id);
    return held.state;
  }

  /** Does nothing if it is gone already. */
  release(id: string, owner: SnapshotOwner): void {
    if (this.#find(id, owner) !== undefined) this.#release(id);
  }

  /** Releases the snapshots that were not used since the last call. */
  releaseIdle(): void {
    for (const [id, held] of this.#held) {
      if (held.wasUsed) held.wasUsed = false;
      else this.#release(id);
    }
  }

  releaseAll(): void {
    for (const id of this.#held.keys()) this.#release(id);
  }

  #find(id: string, { keyId, store }: SnapshotOwner): Held | undefined {
    if ((ID.exec(id)?.[1] ?? this.#name) !== this.#name) throw heldElsewhere();
    const held = this.#held.get(id);
    return held?.store === store && held.keyId === keyId ? held : undefined;
  }

  #release(id: string): void {
    const { state, keyId } = this.#held.get(id)!;
    this.#held.delete(id);
    const own = this.#idsByCaller.get(keyId)!;
    own.delete(id);
    if (own.size === 0) this.#idsByCaller.delete(keyId);
    state.release();
    if (this.#held.size > 0) return;
    this.#stopTimer?.();
    this.#stopTimer = undefined;
  }
}

export function snapshotLost(): HttpFailure {
  const { code, message } = stateLost();
  return new HttpFailure(410, code, message);
}

/** Closes the connection, so that a load balancer chooses a server again for the next request. */
function heldElsewhere(): HttpFailure {
  return new HttpFailure(
    421,
    'ENGINE_SNAPSHOT_LOST',
    'the snapshot belongs to another server, or this one has restarted; ' +
      'repeat the request on a new connection, or start the read again',
    { connection: 'close' },
  );
}
