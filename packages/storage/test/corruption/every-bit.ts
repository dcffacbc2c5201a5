/**
 * Damages each file of a store by flipping bits, truncating it and zeroing sectors, and checks each outcome.
 */
import { chooseSome } from '@htkv/development/trials';
import { inspectStore } from '@htkv/storage/internal';
import { SeededRandom, type MemoryFileSystem } from '@htkv/storage/testing';

import { storeFileName } from '../../src/format/file-names.ts';
import { SegmentState } from '../../src/format/manifest.ts';
import { DIRECTORY } from '../trial-store.ts';
import { copyOf, type DamageFixture } from './damage-fixtures.ts';
import { judgeDamage, type DamageOutcome } from './judge-damage.ts';

/** How often each kind of damage to each file, and to each kind of file, had which outcome. */
export type DamageTable = Record<string, Partial<Record<DamageOutcome, number>>>;

export interface DamageEffort {
  /** All eight bits of a byte, or one that a seed picks. Bits of headers, trailers and manifests are always all. */
  readonly everyBit: boolean;
  /** Of the bytes of a value, which are much alike, one in this many is damaged. */
  readonly valueStride: number;
  /** Of the bytes of other files one in this many is damaged, others for each commit. */
  readonly every: number;
}

const headerBytes = 192;

export class DamageTrial {
  readonly table: DamageTable = {};
  readonly #fixture: DamageFixture;
  readonly #random: SeededRandom;

  constructor(fixture: DamageFixture) {
    this.#fixture = fixture;
    this.#random = new SeededRandom(fixture.name);
  }

  get files(): string[] {
    return this.#fixture.memory.list(DIRECTORY);
  }

  flipBits(file: string, effort: DamageEffort): void {
    const { segments } = inspectStore(this.#fixture.memory, DIRECTORY).manifest!;
    const entry = segments.find(({ segmentId }) => file === storeFileName('segment', segmentId));
    const footerAt = entry?.state === SegmentState.sealed ? entry.bytes : Infinity;
    for (const offset of this.#offsets(file, effort)) {
      const kind = offset < footerAt ? 'flipped bit' : 'flipped footer bit';
      const all = effort.everyBit || offset < headerBytes;
      const bits = all ? [0, 1, 2, 3, 4, 5, 6, 7] : [this.#random.below(8)];
      for (const bit of bits) {
        this.#judge(kind, file, `bit ${bit} of byte ${offset}`, (memory, path) => {
          memory.corrupt(path, offset, 1 << bit);
        });
      }
    }
  }

  cut(file: string, effort: DamageEffort): void {
    for (const length of this.#offsets(file, effort)) {
      this.#judge('cut', file, `to ${length} bytes`, (memory, path) => memory.truncateDurable(path, length));
    }
  }

  zeroSectors(file: string): void {
    const bytes = this.#bytes(file);
    const isChosen = chooseSome(`sectors of ${this.#fixture.name} ${file}`, 1);
    for (let offset = 0; offset < bytes.length; offset += 512) {
      if (offset > 0 && !isChosen()) continue;
      this.#judge('zeroed sector', file, `at ${offset}`, (memory, path) => {
        memory.replaceDurable(path, bytes.slice().fill(0, offset, offset + 512));
      });
    }
  }

  extend(file: string): void {
    for (const count of [1, 16, 64, 128, 1000]) {
      const longer = new Uint8Array([...this.#bytes(file), ...this.#random.bytes(count)]);
      this.#judge('appended garbage', file, `${count} bytes`, (memory, path) =>
        memory.replaceDurable(path, longer),
      );
    }
  }

  #judge(
    kind: string,
    file: string,
    what: string,
    damage: (memory: MemoryFileSystem, path: string) => void,
  ): void {
    const memory = copyOf(this.#fixture);
    damage(memory, `${DIRECTORY}/${file}`);
    let outcome: DamageOutcome;
    try {
      outcome = judgeDamage(this.#fixture, memory, this.#proven(kind));
    } catch (error) {
      const message = `'${this.#fixture.name}', ${file}, ${kind} ${what}: ${String(error)}`;
      throw new Error(message, { cause: error });
    }
    for (const name of [file.replace(/-.*/, ''), file.replace(/-0+/, '-')]) {
      const row = (this.table[`${kind} of ${name}`] ??= {});
      row[outcome] = (row[outcome] ?? 0) + 1;
    }
  }

  /** Damage that can take a trailer away takes the proof in it away; what is left is the manifest's. */
  #proven(kind: string): number {
    const { proven, provenByManifest } = this.#fixture;
    return kind === 'cut' || kind === 'zeroed sector' ? provenByManifest : proven;
  }

  #offsets(file: string, { valueStride, every }: DamageEffort): number[] {
    const name = `${this.#fixture.name} ${file}`;
    const all = Array.from({ length: this.#bytes(file).length }, (_, offset) => offset);
    if (!file.startsWith('value-')) return all.filter(chooseSome(name, every));
    const isChosen = chooseSome(name, 1);
    return all.filter(
      (offset) =>
        offset === all.length - 1 || ((offset < headerBytes || offset % valueStride === 0) && isChosen()),
    );
  }

  #bytes(file: string): Uint8Array {
    return this.#fixture.memory.bytesOf(`${DIRECTORY}/${file}`);
  }
}
