/** The reads that lend the engine's memory, with keys and values as strings. */
import { text } from '@htkv/development/text';
import type { SingleNodeEngine } from '@htkv/engine';
import { localStoreOf } from '@htkv/engine/internal';
import { utf8 } from '@htkv/state';
import type { RangeOptions } from '@htkv/store';
import { checkRange } from '@htkv/store/internal';

export function lentValue(engine: SingleNodeEngine, key: string): string | undefined {
  return textOf(localStoreOf(engine)!.takeValue(utf8(key), take));
}

export function lentValues(engine: SingleNodeEngine, keys: readonly string[]): (string | undefined)[] {
  return localStoreOf(engine)!
    .takeValues(keys.length, (index) => utf8(keys[index]!), take)
    .map(textOf);
}

export function lentEntries(engine: SingleNodeEngine, range: RangeOptions): [string, string | undefined][] {
  const { keys, values } = localStoreOf(engine)!.takeRange(checkRange(range), take, take);
  return keys.map((key, index) => [key, textOf(values[index])]);
}

/** Marks bytes that are not followed by zeros up to a whole word, on which readers rely. */
function take(words: Int32Array, from: number, length: number): string {
  const bytes = new Uint8Array(words.slice(from, from + Math.ceil(length / 4)).buffer);
  return bytes.subarray(length).some((byte) => byte !== 0) ? 'not padded' : text(bytes.subarray(0, length));
}

function textOf(value: string | Uint8Array | undefined): string | undefined {
  return typeof value === 'string' ? value : text(value);
}
