/** The operations of a batch of `abstract-level` as commands of a store. */
import type { BytesLike, SingleInput } from '@htkv/store';

import { checkUnconditional, type Conditions } from './level-options.ts';

export type Operation = Conditions &
  (
    | { readonly type: 'put'; readonly key: BytesLike; readonly value: BytesLike }
    | { readonly type: 'del'; readonly key: BytesLike }
  );

export function batchCommands(operations: readonly Operation[]): SingleInput[] {
  return operations.map((each): SingleInput => {
    checkUnconditional(each);
    const { key } = each;
    return each.type === 'del' ? { type: 'delete', key } : { type: 'set', key, value: each.value };
  });
}
