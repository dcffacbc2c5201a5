/** The default of `atomic`, for a store that can only apply all commands of a batch or each by itself. */
import { withOwnBytes } from '@htkv/state/internal';

import type { Commit } from '../base/commit.ts';
import type { SingleInput } from '../input/command-input.ts';
import type { CommitOptions } from '../input/commit-input.ts';
import type { KvStore } from './kv-store.ts';

/** For a batch whose `atomicityOf` is undefined. An outdated version stays outdated, so its command can be left out of a second commit. */
export async function commitWithoutStale(
  store: Pick<KvStore, 'commit'>,
  lent: readonly SingleInput[],
  lentOptions: CommitOptions,
): Promise<Commit> {
  const [commands, options] = withOwnBytes([lent, lentOptions] as const);
  const first = await store.commit(commands, { ...options, atomic: 'allOrNothing' });
  const kept = [...commands.keys()].filter((at) => first.outcomes[at] !== 'ignoredStale');
  if (first.applied || kept.length === 0 || first.outcomes.includes('conflict')) return first;
  const rest = await commitWithoutStale(
    store,
    kept.map((at) => commands[at]!),
    options,
  );
  const [outcomes, existed, versions] = [[...first.outcomes], [...first.existed], [...first.versions]];
  for (const [index, at] of kept.entries()) {
    outcomes[at] = rest.outcomes[index]!;
    existed[at] = rest.existed[index]!;
    versions[at] = rest.versions[index];
  }
  return { ...rest, outcomes, existed, versions };
}
