/** Engines in memory, and what they hold, counted without the operating system. */
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { openInMemory } from '@htkv/engine/internal';
import type { VolatileFileSystem } from '@htkv/storage/internal';
import { onTestFinished } from 'vitest';

export const MEBIBYTE: number = 1024 * 1024;

export function opened(config?: StoreConfig): SingleNodeEngine {
  const engine = openInMemory(config);
  onTestFinished(() => engine.close());
  return engine;
}

/** The memory of the files and of the pages of the log. */
export function heldBytes(engine: SingleNodeEngine): number {
  const { environment, store } = engine.parts;
  return (environment.fileSystem as VolatileFileSystem).bytes + store.context.ring.touchedBytes;
}

/** A value whose first and last byte identify it. */
export function valueOf(index: number, bytes: number): Uint8Array {
  return new Uint8Array(bytes).fill(index % 251);
}

/** The indexes below `count` whose keys lack the value of {@link valueOf}. */
export function wrongValues(engine: SingleNodeEngine, count: number): number[] {
  return Array.from({ length: count }, (_, index) => index).filter((index) => {
    const value = engine.get(`key ${index}`);
    return value?.[0] !== index % 251 || value.at(-1) !== index % 251;
  });
}
