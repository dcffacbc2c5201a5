/**
 * Parts of objects in memory, so that a read of a short value brings its neighbours along. The least recently
 * used blocks are evicted. Objects never change, so no block becomes stale.
 */

export const BLOCK_BYTES = 65_536;

export class BlockCache {
  readonly #blocksMax: number;
  /** The blocks by object and block number, the least recently used first. A failed read does not stay. */
  readonly #blocks = new Map<string, Promise<Uint8Array>>();

  constructor(bytesMax: number) {
    this.#blocksMax = Math.floor(bytesMax / BLOCK_BYTES);
  }

  /** Whether the cache is for values of this length. */
  takes(valueBytes: number): boolean {
    return this.#blocksMax > 1 && valueBytes <= BLOCK_BYTES;
  }

  get(objectId: string, block: number): Promise<Uint8Array> | undefined {
    const name = `${objectId}/${block}`;
    const found = this.#blocks.get(name);
    if (found === undefined) return undefined;
    this.#blocks.delete(name);
    this.#blocks.set(name, found);
    return found;
  }

  set(objectId: string, block: number, bytes: Promise<Uint8Array>): void {
    const name = `${objectId}/${block}`;
    this.#blocks.set(name, bytes);
    bytes.catch(() => this.remove(objectId, block));
    for (const oldest of this.#blocks.keys()) {
      if (this.#blocks.size <= this.#blocksMax) break;
      this.#blocks.delete(oldest);
    }
  }

  remove(objectId: string, block: number): void {
    this.#blocks.delete(`${objectId}/${block}`);
  }
}
