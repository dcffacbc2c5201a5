/** Reads the ordered index that was saved beside a checkpoint, a block at a time. */
import { CodedError } from '@htkv/base';
import { equalBytes } from '@htkv/base/internal';

import { crc32 } from '../../base/crc32.ts';
import { corrupt, wrapFailure } from '../../base/failure.ts';
import { decodeFileHeader, FileKind } from '../../format/file-header.ts';
import { storeFileName } from '../../format/file-names.ts';
import {
  decodeOrderDirectory,
  decodeOrderHeader,
  hasExactKeys,
  ORDER_HEADER_BYTES,
  ORDER_LEAF_BYTES,
  orderBlockChecksum,
  orderFileId,
  orderLeafAt,
  orderSeed,
  type OrderBlock,
  type OrderHeader,
} from '../../format/order.ts';
import { readWhole } from '../../fs/checked-io.ts';
import type { File, FileSystem } from '../../fs/file-system.ts';
import type { SavedLeaf, SavedOrder } from './order-loader.ts';

export interface OrderFileLocation {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly storeId: Uint8Array;
}

/** A block, and where it begins in the file. */
type LocatedBlock = OrderBlock & { readonly offset: number };

interface OpenOrder {
  readonly file: File;
  readonly header: OrderHeader;
  readonly blocks: readonly LocatedBlock[];
}

export class OrderReader implements SavedOrder {
  readonly #store: OrderFileLocation;
  readonly checkpointId: number;
  readonly path: string;
  #open: OpenOrder | undefined;
  #buffer = new Uint8Array();

  /** A reader for the index saved beside checkpoint `checkpointId`. Nothing is read yet. */
  constructor(place: OrderFileLocation, checkpointId: number) {
    const { fileSystem, directory } = place;
    this.#store = place;
    this.checkpointId = checkpointId;
    this.path = fileSystem.join(directory, storeFileName('checkpoint', orderFileId(checkpointId)));
  }

  /** Whether there is such a file. Throws `STORAGE_IO`. */
  get exists(): boolean {
    const { fileSystem, directory } = this.#store;
    const name = storeFileName('checkpoint', orderFileId(this.checkpointId));
    return this.#wrapped(() => fileSystem.list(directory)).includes(name);
  }

  /** Why an existing file must not be used, as far as its header shows; undefined if it may be. */
  get refusal(): string | undefined {
    try {
      return this.#wrapped(() => {
        const bytes = readWhole(this.#store.fileSystem, this.path, ORDER_HEADER_BYTES);
        const reading = decodeFileHeader(bytes, FileKind.order, ORDER_HEADER_BYTES);
        if (reading.kind === 'damaged') throw corrupt(this.path, 0, reading.expected, reading.actual);
        if (hasExactKeys(bytes)) return undefined;
        return `${this.path} may have wrong keys because an earlier release saved it, so it is rebuilt`;
      });
    } catch (error) {
      if (!(error instanceof CodedError)) throw error;
      return error.problem;
    }
  }

  /**
   * The file's header. This member and the following ones throw `STORAGE_CORRUPT`,
   * `STORAGE_FORMAT_UNSUPPORTED`, `STORAGE_IO`.
   */
  get header(): OrderHeader {
    return this.#opened.header;
  }

  get blocks(): readonly LocatedBlock[] {
    return this.#opened.blocks;
  }

  read(index: number, visit: (leaf: SavedLeaf) => boolean): boolean {
    const { file, header, blocks } = this.#opened;
    const { bytes, offset, checksum } = blocks[index]!;
    if (this.#buffer.length < bytes) this.#buffer = new Uint8Array(bytes);
    const block = this.#buffer.subarray(0, bytes);
    const read = this.#wrapped(() => file.read(block, offset));
    if (read !== bytes || orderBlockChecksum(block, orderSeed(header.identity), index) !== checksum) {
      throw corrupt(this.path, offset, 'a block of keys that matches its checksum', 'another checksum');
    }
    const view = new DataView(block.buffer);
    for (let at = 0; at < bytes;) {
      const leaf = orderLeafAt(view, at);
      at += ORDER_LEAF_BYTES;
      if (!visit({ ...leaf, entries: block.subarray(at, at + leaf.bytes) })) return false;
      at += leaf.bytes;
    }
    return true;
  }

  close(): void {
    this.#open?.file.close();
    this.#open = undefined;
  }

  get #opened(): OpenOrder {
    return (this.#open ??= this.#wrapped(() => {
      const { fileSystem } = this.#store;
      const file = fileSystem.open(this.path, 'read');
      try {
        return this.#begin(file);
      } catch (error) {
        file.close();
        throw error;
      }
    }));
  }

  #begin(file: File): OpenOrder {
    const bytes = new Uint8Array(ORDER_HEADER_BYTES);
    const reading = decodeOrderHeader(bytes.subarray(0, file.read(bytes, 0)), file.size());
    if (reading.kind === 'damaged') throw corrupt(this.path, 0, reading.expected, reading.actual);
    const { header } = reading;
    const { identity, fileBytes, directoryBytes } = header;
    if (header.checkpointId !== this.checkpointId || !equalBytes(identity.storeId, this.#store.storeId)) {
      throw corrupt(
        this.path,
        0,
        'the ordered index of this checkpoint',
        'that of another checkpoint or store',
      );
    }
    const directory = new Uint8Array(directoryBytes);
    const at = fileBytes - directoryBytes;
    file.read(directory, at);
    if (crc32(directory, orderSeed(identity)) !== header.directoryChecksum) {
      throw corrupt(this.path, at, 'a block list that matches its checksum', 'another checksum');
    }
    let offset = ORDER_HEADER_BYTES;
    const blocks = decodeOrderDirectory(directory).map((block) => {
      const located = { ...block, offset };
      offset += block.bytes;
      return located;
    });
    return { file, header, blocks };
  }

  #wrapped<Result>(step: () => Result): Result {
    try {
      return step();
    } catch (error) {
      throw wrapFailure(this.path, 'read', error);
    }
  }
}
