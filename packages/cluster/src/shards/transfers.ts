/**
 * Sends this node's state to one that needs a snapshot install: a portable snapshot, in pieces that the
 * receiver asks for one by one, so that memory stays bounded on both sides. A piece whose response was lost
 * is sent again.
 */
import type { Entry, PortableSnapshot } from '@htkv/engine';

import { decodeJson, encodeJson } from '../log/json-message.ts';
import { timeoutFor, type Log } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Tasks } from '../node/tasks.ts';
import { isSharded, Placement } from './placement.ts';
import type { ShardMap } from './shard-map.ts';
import { stubOf } from './value-stub.ts';

interface PieceRequest {
  /** The id of one attempt of the target. */
  readonly id: string;
  readonly target: string;
  /** The number of the piece, from 0. */
  readonly piece: number;
}

interface Transfer {
  readonly id: string;
  /** The target continues with the record after this one. */
  readonly index: number;
  readonly snapshot: Promise<PortableSnapshot>;
  readonly responses: AsyncIterator<Uint8Array, undefined>;
  piece: number;
  response: Promise<Uint8Array> | undefined;
  usedAt: number;
}

/** The first byte of a response. */
const Status = { piece: 0, lastPiece: 1, failed: 2 } as const;
const FAILED = Uint8Array.of(Status.failed);
const PIECE_BYTES = 1024 * 1024;
/**
 * How long an idle transfer is kept. It is also the time that a target has after the last piece to start
 * following the log.
 */
const IDLE_MS = 30_000;
const ATTEMPTS_PER_PIECE = 4;

export class Transfers {
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  /** The transfers by target, so that its next attempt ends the one before. */
  readonly #transfers = new Map<string, Transfer>();

  constructor(node: ClusterNode, shards: ShardMap) {
    this.#node = node;
    this.#shards = shards;
    const { name, log, tasks } = node;
    log.serve(`snapshot.${name}`, async (request) => this.#respond(decodeJson(request) as PieceRequest));
    tasks.every(IDLE_MS / 6, 'ending transfers', () => {
      for (const [target, { usedAt }] of this.#transfers)
        if (tasks.now() - usedAt > IDLE_MS) this.#end(target);
    });
  }

  /** The lowest index of the transfers under way; the log should keep the records after it. */
  get oldestIndex(): number | undefined {
    if (this.#transfers.size === 0) return undefined;
    return Math.min(...Array.from(this.#transfers.values(), ({ index }) => index));
  }

  #respond({ id, target, piece }: PieceRequest): Uint8Array | Promise<Uint8Array> {
    const { tasks } = this.#node;
    tasks.throwIfStopped();
    if (piece === 0 && this.#transfers.get(target)?.id !== id) this.#begin(id, target);
    const transfer = this.#transfers.get(target);
    if (transfer?.id !== id) return FAILED;
    transfer.usedAt = tasks.now();
    if (piece === transfer.piece + 1) {
      transfer.piece = piece;
      transfer.response = transfer.responses.next().then(
        ({ value }) => value ?? FAILED,
        () => FAILED,
      );
    }
    return piece === transfer.piece ? transfer.response! : FAILED;
  }

  #begin(id: string, target: string): void {
    this.#end(target);
    const { replica } = this.#node;
    const { layout } = this.#shards;
    const { index } = replica.mark;
    const joined = new Placement([...new Set([...layout.list.nodes, target])], layout.copies);
    // The target gets only its share, under the rule by which it could drop the rest.
    let mayWithhold = false;
    const valueOf = (key: Uint8Array, entry: Entry): Pick<Entry, 'value' | 'outside'> => {
      const isWithheld = mayWithhold && isSharded(key, entry.value.length) && !joined.isOwner(target, key);
      return isWithheld && entry.outside !== true ? { value: stubOf(entry.value), outside: true } : entry;
    };
    // Without this node's log size: the target has its own.
    const { lastSequence, latestVersion } = replica.engine.stats();
    const statedPosition = { lastSequence, latestVersion };
    const snapshot = replica.engine.takeSnapshot({ valueOf, hasValuesOutside: true, statedPosition });
    const prepare = async (): Promise<PortableSnapshot> => {
      const taken = await snapshot;
      mayWithhold =
        joined.hasForeignShards(target) && (await this.#shards.isSafeToDrop(layout, index, target));
      return taken;
    };
    const responses = responsesOf(prepare);
    this.#transfers.set(target, {
      id,
      index,
      snapshot,
      responses,
      piece: -1,
      response: undefined,
      usedAt: 0,
    });
  }

  #end(target: string): void {
    this.#transfers.get(target)?.snapshot.then(
      (snapshot) => snapshot[Symbol.dispose](),
      () => {},
    );
    this.#transfers.delete(target);
  }
}

async function* responsesOf(prepare: () => Promise<PortableSnapshot>): AsyncGenerator<Uint8Array, undefined> {
  const snapshot = await prepare();
  let chunks: Uint8Array[] = [];
  let bytes = 0;
  try {
    for await (const chunk of snapshot) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes < PIECE_BYTES) continue;
      yield Buffer.concat([Uint8Array.of(Status.piece), ...chunks]);
      [chunks, bytes] = [[], 0];
    }
  } finally {
    snapshot[Symbol.dispose]();
  }
  yield Buffer.concat([Uint8Array.of(Status.lastPiece), ...chunks]);
  return undefined;
}

/** The snapshot of the node `source`. The next piece is on its way while the caller installs one. */
export async function* receiveSnapshot(
  log: Log,
  tasks: Tasks,
  source: string,
  { id, target }: Omit<PieceRequest, 'piece'>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const ask = async (piece: number): Promise<Uint8Array> => {
    const request = encodeJson({ id, target, piece } satisfies PieceRequest);
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await tasks.unlessStopped(log.ask(`snapshot.${source}`, request, timeoutFor(2 * PIECE_BYTES)));
      } catch {
        if (attempt === ATTEMPTS_PER_PIECE || tasks.reason !== undefined) return FAILED;
        await tasks.sleep(250).catch(() => {});
      }
    }
  };
  for (let piece = 1, next = ask(0); ; piece += 1) {
    const response = await next;
    tasks.throwIfStopped();
    if (response[0] === Status.failed)
      throw new Error(`the node ${source} stopped sending its data before the copy was complete`);
    if (response[0] === Status.piece) next = ask(piece);
    yield response.subarray(1);
    if (response[0] === Status.lastPiece) return;
  }
}
