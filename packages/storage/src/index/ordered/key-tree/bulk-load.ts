/**
 * Builds a tree of leaves that come in order, as a saved ordered index has them: the inner nodes are built from
 * the bottom up, and each is full. Afterwards it can build another one.
 */
import { entryBytes, EntrySearch } from './key-entries.ts';
import { NodeImage } from './node-image.ts';
import { NODE_BYTES, type TreeNodes } from './tree-nodes.ts';

/** The inner node that is being filled at one level. */
interface Level {
  readonly image: NodeImage;
  /** The least key that may be below it. */
  key: Uint8Array;
}

export class BulkLoad {
  readonly #nodes: TreeNodes;
  /** The nodes being filled, from the lowest level on. */
  readonly #levels: Level[] = [];
  readonly #search = new EntrySearch();

  constructor(nodes: TreeNodes) {
    this.#nodes = nodes;
  }

  /**
   * Adds a leaf, or a saved block that stands for several. `separator`, which is borrowed, is greater than
   * all previous keys and at most the leaf's first key. Throws `STORAGE_ORDER_FULL`.
   */
  add(child: number, separator: Uint8Array): void {
    this.#addChild(0, separator, child);
  }

  /** Writes what is left, and returns the root; 0 if there was no leaf. Throws `STORAGE_ORDER_FULL`. */
  finish(): number {
    const levels = this.#levels;
    let root = 0;
    for (let level = 0; level < levels.length && levels[level]!.image.count > 0; level += 1) {
      const { image, key } = levels[level]!;
      root = image.count === 1 ? image.children[0]! : this.#nodes.write(image);
      image.clear();
      const above = levels[level + 1];
      if (above !== undefined && above.image.count > 0) this.#addChild(level + 1, key, root);
    }
    return root;
  }

  #addChild(level: number, key: Uint8Array, child: number): void {
    const filled = (this.#levels[level] ??= { image: new NodeImage(), key });
    const { image } = filled;
    const bytes = image.nodeBytes + entryBytes(0, key.length) + Int32Array.BYTES_PER_ELEMENT;
    if (image.count > 1 && bytes > NODE_BYTES) {
      this.#addChild(level + 1, filled.key, this.#nodes.write(image));
      image.clear();
    }
    if (image.count === 0) {
      image.begin(child);
      filled.key = key.slice();
      return;
    }
    this.#search.find(image.bytes, 0, image.used, key, key.length);
    image.insert(this.#search, key, key.length, child);
  }
}
