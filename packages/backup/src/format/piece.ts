/**
 * The contents of objects. A piece is a header and blocks, each compressed, encrypted and checksummed by itself. An object is
 * one piece; merged changes are their pieces one after the other, unchanged, so merging needs no key and keeps every time.
 *
 * ```
 * piece   "HTKVBKUP" | form u8 | length u32 | header, JSON | CRC-32 of all before | blocks
 * block   length u32 | 1 if Brotli, u8 | payload, then its tag if encrypted | CRC-32 of all before in the block
 * ```
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import { crc32 } from 'node:zlib';
import { CodedError } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import { Slices } from '@htkv/store/internal';

import { backupFailure, objectDamaged } from '../base/failure.ts';
import { freeBuffer } from '../base/free-buffer.ts';
import { compress, decompress } from './brotli.ts';

/** A 32-byte key or, during a key rotation, the new key and the old keys that earlier objects need. */
export type BackupKeys =
  | Uint8Array
  | { readonly writing: Uint8Array; readonly reading?: readonly Uint8Array[] | undefined };

/** A snapshot is needed of the state with this index or a later one, by this time. */
export interface SnapshotNeed {
  readonly index: number;
  readonly by: number;
}

export interface PieceHeader {
  /** The name under which the piece was written. */
  readonly name: string;
  /** The store's last sequence in the state to which it leads, and no less than its highest version. */
  readonly sequence: number;
  readonly version: number;
  readonly need?: SnapshotNeed | undefined;
  /** In the parts of a snapshot. */
  readonly maxLogSize?: number | undefined;
}

interface StoredHeader extends PieceHeader {
  readonly blocks: number;
  /** If it is encrypted, in hex: the salt of the piece's key, and what tells that key from another. */
  readonly salt?: string;
  readonly check?: string;
}

interface Block {
  readonly payload: Uint8Array;
  readonly isCompressed: boolean;
}

/** A piece whose checksums are verified. It borrows the bytes of its object. */
export interface Piece {
  readonly header: StoredHeader;
  readonly headerBytes: Uint8Array;
  readonly blocks: readonly Block[];
}

/** What a block holds before compression, unless one commit or value is larger. */
export const BLOCK_BYTES: number = 1024 * 1024;
/** What a part of a snapshot holds before compression. The sizes of shipped and merged changes, and of a restore's read-ahead, derive from it. */
export const OBJECT_BYTES: number = 8 * BLOCK_BYTES;

/** A buffer for a block, with space for the commit that fills it. */
const BUFFER_BYTES = 1.25 * BLOCK_BYTES;
const MAGIC = Buffer.from('HTKVBKUP');
const FORM = 1;
const HEADER_START = MAGIC.length + 5;
const KEY_BYTES = 32;
const TAG_BYTES = 16;
/** After a block that compression shrinks by less than a tenth, so many are not tried. */
const BLOCKS_UNTRIED = 15;
/** Smaller blocks say little about the next ones, and cost little to try. */
const TELLING_BYTES = 64 * 1024;

/** Copies of the keys, the one for writing first. Throws a `TypeError`. */
export function checkKeys(given: BackupKeys | undefined): Uint8Array[] {
  if (given === undefined) return [];
  const isSet = typeof given === 'object' && given !== null && 'writing' in given;
  return (isSet ? [given.writing, ...(given.reading ?? [])] : [given]).map((key) => {
    if (key instanceof Uint8Array && key.length === KEY_BYTES) return Uint8Array.from(key);
    throw new ArgumentTypeError(
      `masterKey must be a Uint8Array of ${KEY_BYTES} bytes, or { writing: key, reading: [older keys] }`,
    );
  });
}

/** Makes one piece after the other. Blocks are compressed on other threads, while the caller fills the next. */
export class PieceWriter {
  readonly #key: Uint8Array | undefined;
  #blocks: Promise<Block>[] = [];
  #untried = 0;
  /** The size of the last large block after compression, as a share of its size before. */
  #ratio = 1;
  readonly #spares: Uint8Array<ArrayBuffer>[] = [];
  /** Of the blocks since the last piece, before compression. */
  bytes = 0;

  constructor(key: Uint8Array | undefined) {
    this.#key = key;
  }

  /** An estimate of {@link bytes} after compression. */
  get storedBytes(): number {
    return this.bytes * this.#ratio;
  }

  /** Memory for a block, with at least `bytes` of any contents. */
  buffer(bytes: number): Uint8Array<ArrayBuffer> {
    const spare = bytes <= BUFFER_BYTES ? this.#spares.pop() : undefined;
    return spare ?? new Uint8Array(Buffer.allocUnsafeSlow(Math.max(bytes, BUFFER_BYTES)).buffer);
  }

  /** Takes ownership of `raw`, and of all its buffer. */
  add(raw: Uint8Array): void {
    this.bytes += raw.length;
    this.#blocks.push(this.#compress(raw));
  }

  /** Drops the blocks since the last piece. */
  clear(): void {
    this.#blocks = [];
    this.bytes = 0;
  }

  async finish(header: PieceHeader): Promise<Uint8Array> {
    // Only a block has a tag, which covers the header.
    if (this.#blocks.length === 0) this.add(new Uint8Array());
    const pending = this.#blocks;
    this.clear();
    const blocks = await Promise.all(pending);
    const slices = new Slices();
    const salt = randomBytes(16).toString('hex');
    const secret = this.#key && deriveKey(this.#key, salt);
    const stored = { ...header, blocks: blocks.length, ...(secret && { salt, check: secret.check }) };
    const json = Buffer.from(JSON.stringify(stored));
    const tagBytes = secret === undefined ? 0 : TAG_BYTES;
    const blockBytes = blocks.reduce((sum, { payload }) => sum + payload.length + tagBytes + 9, 0);
    const piece = Buffer.allocUnsafeSlow(HEADER_START + json.length + 4 + blockBytes);
    let at = piece.writeUInt32LE(json.length, piece.writeUInt8(FORM, MAGIC.copy(piece)));
    at += json.copy(piece, at);
    at = piece.writeUInt32LE(crc32(piece.subarray(0, at)), at);
    for (const [index, { payload, isCompressed }] of blocks.entries()) {
      const start = at;
      at = piece.writeUInt8(Number(isCompressed), piece.writeUInt32LE(payload.length + tagBytes, at));
      const cipher =
        secret && createCipheriv('aes-256-gcm', secret.key, nonceOf(index, isCompressed)).setAAD(json);
      for await (const part of partsOf(payload, slices)) {
        const encrypted = cipher?.update(part);
        piece.set(encrypted ?? part, at);
        at += part.length;
        if (encrypted !== undefined) freeBuffer(encrypted);
      }
      if (isCompressed) freeBuffer(payload);
      else this.#release(payload);
      cipher?.final();
      at += cipher?.getAuthTag().copy(piece, at) ?? 0;
      at = piece.writeUInt32LE(await checksumOf(piece.subarray(start, at), slices), at);
    }
    // The next piece is likely to be as large. Allocating its buffers again would cause a full garbage collection.
    for (const spare of this.#spares.splice(blocks.length)) freeBuffer(spare);
    // An object store may count on `slice` to copy, which that of a `Buffer` does not.
    return new Uint8Array(piece.buffer, 0, at);
  }

  async #compress(raw: Uint8Array): Promise<Block> {
    const plain = { payload: raw, isCompressed: false };
    const isTelling = raw.length >= TELLING_BYTES;
    if (isTelling && this.#untried > 0) {
      this.#untried -= 1;
      return plain;
    }
    const payload = await compress(raw).catch(() => raw);
    if (isTelling) this.#ratio = Math.min(1, payload.length / raw.length);
    if (isTelling && this.#ratio > 0.9) this.#untried = BLOCKS_UNTRIED;
    if (payload.length >= raw.length) return plain;
    this.#release(raw);
    return { payload, isCompressed: true };
  }

  #release({ buffer }: Uint8Array): void {
    const whole = new Uint8Array(buffer as ArrayBuffer);
    if (whole.length === BUFFER_BYTES) this.#spares.push(whole);
    else freeBuffer(whole);
  }
}

/** The pieces of an object, at least one. Throws `BACKUP_DAMAGED` at the first that is not whole. */
export async function* piecesOf(object: string, bytes: Uint8Array): AsyncGenerator<Piece, void, undefined> {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const slices = new Slices();
  let at = 0;
  /** The payload of the next frame, whose length stands at `lengthAt` of the `headBytes` before it. */
  const take = async (headBytes: number, lengthAt: number): Promise<Buffer> => {
    const start = at;
    const length = start + headBytes <= buffer.length ? buffer.readUInt32LE(start + lengthAt) : 0;
    const end = start + headBytes + length;
    if (end + 4 > buffer.length) throw objectDamaged(object, 'it is truncated');
    if (buffer.readUInt32LE(end) !== (await checksumOf(buffer.subarray(start, end), slices)))
      throw objectDamaged(object, `the checksum at byte ${end} does not match`);
    at = end + 4;
    return buffer.subarray(start + headBytes, end);
  };
  do {
    const start = at;
    const headerBytes = await take(HEADER_START, MAGIC.length + 1);
    if (!MAGIC.equals(buffer.subarray(start, start + MAGIC.length)))
      throw objectDamaged(object, 'it does not have a valid header');
    const form = buffer[start + MAGIC.length]!;
    if (form !== FORM) {
      const message = `the backup object ${object} has format ${form}, but this version only reads format ${FORM}; upgrade to restore it`;
      throw new CodedError('STATE_RECORD_UNSUPPORTED', message, { details: { record: object, form } });
    }
    const header = JSON.parse(headerBytes.toString()) as StoredHeader;
    const blocks: Block[] = [];
    while (blocks.length < header.blocks) {
      const isCompressed = buffer[at + 4] === 1;
      blocks.push({ payload: await take(5, 0), isCompressed });
    }
    yield { header, headerBytes, blocks };
  } while (at < buffer.length);
}

/** The key of a piece; undefined if it is not encrypted. Throws `BACKUP_WRONG_KEY`. */
export function keyOf({ header }: Piece, keys: readonly Uint8Array[]): Uint8Array | undefined {
  const { salt, check, name } = header;
  if (salt === undefined) return undefined;
  const found = keys.map((key) => deriveKey(key, salt)).find((secret) => secret.check === check);
  if (found !== undefined) return found.key;
  const reason =
    keys.length === 0 ? 'but no master key was given' : 'with a different master key than the one given';
  throw backupFailure('BACKUP_WRONG_KEY', `the backup object ${name} is encrypted ${reason}`, {
    object: name,
  });
}

/** Throws `BACKUP_WRONG_KEY` unless a piece is encrypted with one of `keys`, or there are none and it is not encrypted. */
export function requireKeys(piece: Piece, keys: readonly Uint8Array[]): void {
  if (keyOf(piece, keys) !== undefined || keys.length === 0) return;
  const { name } = piece.header;
  const message = `the backup object ${name} is not encrypted, although a master key was given`;
  throw backupFailure('BACKUP_WRONG_KEY', message, { object: name, isEncrypted: false });
}

/** Whether a piece is encrypted as a new one would be. */
export function hasWritingKey({ header: { salt, check } }: Piece, [key]: readonly Uint8Array[]): boolean {
  return key === undefined || (salt !== undefined && deriveKey(key, salt).check === check);
}

/** The blocks of a piece as they were added. Throws `BACKUP_WRONG_KEY` and `BACKUP_DAMAGED`. */
export async function* blocksOf(
  object: string,
  piece: Piece,
  keys: readonly Uint8Array[],
): AsyncGenerator<Uint8Array, void, undefined> {
  const key = keyOf(piece, keys);
  const slices = new Slices();
  for (const [index, { payload, isCompressed }] of piece.blocks.entries()) {
    let raw = payload;
    try {
      if (key !== undefined) {
        const decipher = createDecipheriv('aes-256-gcm', key, nonceOf(index, isCompressed), {
          authTagLength: TAG_BYTES,
        });
        decipher.setAAD(piece.headerBytes).setAuthTag(payload.subarray(-TAG_BYTES));
        const parts: Uint8Array[] = [];
        for await (const part of partsOf(payload.subarray(0, -TAG_BYTES), slices))
          parts.push(decipher.update(part));
        raw = Buffer.concat([...parts, decipher.final()]);
      }
      if (isCompressed) raw = await decompress(raw);
    } catch (error) {
      // A failed allocation says nothing about the object.
      if (error instanceof RangeError) throw error;
      throw objectDamaged(object, `block ${index} was changed after it was written`);
    }
    yield new Uint8Array(raw.buffer, raw.byteOffset, raw.length);
  }
}

/** Each piece has a key of its own, so the number of a block is a safe nonce. */
function deriveKey(master: Uint8Array, salt: string): { readonly key: Uint8Array; readonly check: string } {
  const derived = Buffer.from(hkdfSync('sha256', master, salt, 'htkv backup 1', KEY_BYTES + 8));
  return { key: derived.subarray(0, KEY_BYTES), check: derived.toString('hex', KEY_BYTES) };
}

function nonceOf(block: number, isCompressed: boolean): Uint8Array {
  const nonce = Buffer.alloc(12);
  nonce.writeUInt8(Number(isCompressed), nonce.writeUInt32LE(block));
  return nonce;
}

async function checksumOf(bytes: Uint8Array, slices: Slices): Promise<number> {
  let checksum = 0;
  for await (const part of partsOf(bytes, slices)) checksum = crc32(part, checksum);
  return checksum;
}

/** Less than a millisecond of work at a time. */
async function* partsOf(bytes: Uint8Array, slices: Slices): AsyncGenerator<Uint8Array, void, undefined> {
  for (let start = 0; start < bytes.length; start += BLOCK_BYTES) {
    if (bytes.length >= TELLING_BYTES && slices.isOver) await slices.pause();
    yield bytes.subarray(start, start + BLOCK_BYTES);
  }
}
