/** The operations of a batch of `abstract-level` as commands of a store. */
import { keyBytes, type BytesLike, type SingleInput } from '@htkv/engine/store';

import { checkUnconditional, type Conditions } from './level-options.ts';

export type Operation = Conditions &
  (
    | { readonly type: 'put'; readonly key: BytesLike; readonly value: BytesLike }
    | { readonly type: 'del'; readonly key: BytesLike }
  );

/** For a longer value, a buffer of its own costs little beside encoding it. */
const SHARED_CHARACTERS_MAX = 4096;

const encoder = new TextEncoder();

/**
 * Values that are text are encoded into one buffer, since allocating one for each takes four times as long. It has a byte for
 * each character; what does not fit is left to the store.
 */
export function batchCommands(operations: readonly Operation[]): SingleInput[] {
  let characters = 0;
  for (const each of operations)
    if (each.type === 'put' && isShared(each.value)) characters += each.value.length;
  const shared = new Uint8Array(characters);
  let used = 0;
  const encoded = (text: string): BytesLike => {
    const { read, written } = encoder.encodeInto(text, shared.subarray(used));
    if (read < text.length) return text;
    used += written;
    return shared.subarray(used - written, used);
  };
  return operations.map((each): SingleInput => {
    checkUnconditional(each);
    const key = keyBytes(each.key);
    if (each.type === 'del') return { type: 'delete', key };
    return { type: 'set', key, value: isShared(each.value) ? encoded(each.value) : each.value };
  });
}

function isShared(value: BytesLike): value is string {
  return typeof value === 'string' && value.length <= SHARED_CHARACTERS_MAX;
}
