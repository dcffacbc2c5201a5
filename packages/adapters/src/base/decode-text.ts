/** Reads values as UTF-8. A byte order mark is part of the text; invalid bytes become U+FFFD. */
import { encodings, type Awaitable, type BytesLike, type KvStore, type SyncStore } from '@htkv/store';

export function decodeText(bytes: Uint8Array): string {
  return encodings.text.decode(bytes);
}

/**
 * The value of `key` as text. An engine, a prefixed view of one and a snapshot decode it without copying its
 * bytes.
 */
export function getText(reads: Pick<KvStore, 'get'>, key: BytesLike): Awaitable<string | undefined> {
  if (hasText(reads)) return reads.getString(key);
  const found = reads.get(key);
  return found === undefined || found instanceof Uint8Array
    ? textOf(found)
    : Promise.resolve(found).then(textOf);
}

/** The value of each of `keys` as text; `undefined` for an absent key. */
export async function getTexts(
  reads: Pick<KvStore, 'getMany'>,
  keys: readonly BytesLike[],
): Promise<(string | undefined)[]> {
  return hasText(reads) ? keys.map((key) => reads.getString(key)) : (await reads.getMany(keys)).map(textOf);
}

function hasText<Reads extends object>(reads: Reads): reads is Reads & Pick<SyncStore, 'getString'> {
  return 'getString' in reads;
}

function textOf(value: Uint8Array | undefined): string | undefined {
  return value && decodeText(value);
}
