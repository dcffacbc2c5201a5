/**
 * Declares the byte layout of fixed structures as data. Each structure of the format declares its fields
 * once: the codec takes its offsets from the declaration, and a test compares the declaration with the tables
 * of `docs/internals/format.md`. All integers are little-endian; a `u64` never exceeds 2^53 - 1.
 */
import { assert } from '@htkv/base';

/** Position and length of a field, in bytes from the start of its structure. */
export interface Field {
  readonly offset: number;
  readonly bytes: number;
}

/** A structure of `totalBytes` bytes with adjacent fields, in the order of declaration. */
export interface Layout<Name extends string> {
  readonly totalBytes: number;
  readonly fields: Readonly<Record<Name, Field>>;
  /** Names of the numeric fields, without those that frame the structure. */
  readonly own: readonly OwnName<Name>[];
}

/** Fields that frame a structure; all others are its content, and are numbers. */
const FRAME = ['fileHeader', 'magic', 'sections', 'reserved', 'checksum'] as const;
const FRAME_NAMES: ReadonlySet<string> = new Set(FRAME);

type OwnName<Name extends string> = Exclude<Name, (typeof FRAME)[number]>;

/** The numeric content of a structure. */
export type Numbers<Name extends string> = Readonly<Record<OwnName<Name>, number>>;

/** Builds a layout from the widths of its fields; asserts that they add up to `totalBytes`. */
export function defineLayout<const Name extends string>(
  totalBytes: number,
  widths: Readonly<Record<Name, number>>,
): Layout<Name> {
  let offset = 0;
  const fields: Record<string, Field> = {};
  for (const [name, bytes] of Object.entries<number>(widths)) {
    fields[name] = { offset, bytes };
    offset += bytes;
  }
  assert(offset === totalBytes, 'the fields of a layout add up to its size');
  const own = Object.keys(fields).filter((name) => !FRAME_NAMES.has(name)) as OwnName<Name>[];
  return { totalBytes, fields: fields as Record<Name, Field>, own };
}

const WORD = 2 ** 32;

/** Reads and writes the fields of one structure in a borrowed buffer. */
export class LayoutView<Name extends string> {
  readonly #fields: Readonly<Record<Name, Field>>;
  readonly #own: readonly OwnName<Name>[];
  readonly #view: DataView;
  readonly bytes: Uint8Array;

  constructor(layout: Layout<Name>, bytes: Uint8Array) {
    assert(bytes.length >= layout.totalBytes, 'a structure fits inside its buffer');
    this.#fields = layout.fields;
    this.#own = layout.own;
    this.bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  get(name: Name): number {
    const { offset, bytes } = this.#fields[name];
    if (bytes === 1) return this.#view.getUint8(offset);
    if (bytes === 2) return this.#view.getUint16(offset, true);
    if (bytes === 4) return this.#view.getUint32(offset, true);
    assert(bytes === 8, 'a number is 1, 2, 4 or 8 bytes wide');
    return this.#view.getUint32(offset + 4, true) * WORD + this.#view.getUint32(offset, true);
  }

  set(name: Name, value: number): void {
    const { offset, bytes } = this.#fields[name];
    assert(Number.isSafeInteger(value) && value >= 0, 'a stored number is a non-negative safe integer');
    if (bytes === 1) this.#view.setUint8(offset, value);
    else if (bytes === 2) this.#view.setUint16(offset, value, true);
    else if (bytes === 4) this.#view.setUint32(offset, value, true);
    else {
      assert(bytes === 8, 'a number is 1, 2, 4 or 8 bytes wide');
      this.#view.setUint32(offset, value % WORD, true);
      this.#view.setUint32(offset + 4, Math.floor(value / WORD), true);
    }
  }

  get numbers(): Numbers<Name> {
    const numbers: Partial<Record<Name, number>> = {};
    for (const name of this.#own) numbers[name] = this.get(name);
    return numbers as Numbers<Name>;
  }

  set numbers(numbers: Numbers<Name>) {
    for (const name of this.#own) this.set(name, numbers[name]);
  }

  /** The bytes of a field that is not a number, borrowed from the buffer. */
  slice(name: Name): Uint8Array {
    const { offset, bytes } = this.#fields[name];
    return this.bytes.subarray(offset, offset + bytes);
  }

  setBytes(name: Name, source: Uint8Array): void {
    const { offset, bytes } = this.#fields[name];
    assert(source.length === bytes, 'bytes fill their field');
    this.bytes.set(source, offset);
  }
}
