/**
 * Reads _links_, entries whose values complete the keys of other entries, together with those targets. Read separately, a link that
 * moves in between seems to lead nowhere, and beside a busy writer that happens at every attempt.
 */
import type { Entry } from '@htkv/state';
import { joinBytes, keyText } from '@htkv/state/internal';

import { all, whenReady, type Awaitable } from '../base/awaitable.ts';
import { nextAttempt } from '../base/failure.ts';
import { checkRange, type RangeOptions } from '../input/range.ts';
import { AttemptReads, type ReadableStore } from './attempt-reads.ts';
import type { KvStore } from './kv-store.ts';
import { backendOf, type Link } from './backend.ts';

type LinkedStore = ReadableStore & Pick<KvStore, 'versions'>;
type Listed = readonly [key: Uint8Array, entry: Entry];

/** Gets each link and each target as it is read, and may throw to end the read. */
type Admit = (entry: Entry) => void;

/** So many targets are read between two calls of an {@link Admit}. */
const ADMITTED_AT_ONCE = 16;

/** The links of a short range. The key of a target is `prefix` and the value of its link. */
export function readLinks(store: LinkedStore, range: RangeOptions, prefix: Uint8Array): Awaitable<Link[]> {
  return whenReady(
    backendOf(store).links(range, prefix),
    (links) => links ?? followLinks(store, range, prefix),
  );
}

/** {@link readLinks} by the ordinary reads of a store: in a snapshot if it holds one, and otherwise checked afterwards. */
export function followLinks(
  store: LinkedStore,
  range: RangeOptions,
  prefix: Uint8Array,
  admit?: Admit,
): Awaitable<Link[]> {
  const inSteps = (): Awaitable<Link[]> => readAndCheck(store, range, prefix, admit);
  if (!backendOf(store).isLocal) return inSteps();
  return readSnapshot(store, range, prefix, admit).then((links) => links ?? inSteps());
}

/** Undefined if the store has no snapshot after all. */
async function readSnapshot(
  store: LinkedStore,
  range: RangeOptions,
  prefix: Uint8Array,
  admit: Admit | undefined,
): Promise<Link[] | undefined> {
  for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
    const reads = new AttemptReads(store);
    try {
      const listed: Listed[] = [];
      for await (const item of reads.entries(checkRange(range))) listed.push(item);
      if (!reads.isOneState) return undefined;
      const targets = await targetsOf(listed, prefix, (key) => reads.entry(key, false), admit);
      if ((await reads.unsynced) !== undefined) continue;
      return listed.map(([key, entry], at) => ({ key, entry, target: targets[at], isConfirmed: true }));
    } catch (error) {
      if (!reads.isLost) throw error;
    } finally {
      reads.release();
    }
  }
}

/** No promise if the store returns none, so that no writer of this thread comes in between. */
function readAndCheck(
  store: LinkedStore,
  range: RangeOptions,
  prefix: Uint8Array,
  admit: Admit | undefined,
): Awaitable<Link[]> {
  return whenReady(store.fullEntries(range).toArray(), (listed) =>
    whenReady(
      targetsOf(listed, prefix, (key) => store.getEntry(key), admit),
      (targets) =>
        whenReady(store.versions(range).toArray(), (later) => {
          const versions = new Map(later.map(([key, version]) => [keyText(key), version]));
          return listed.map(([key, entry], at) => {
            return {
              key,
              entry,
              target: targets[at],
              isConfirmed: versions.get(keyText(key)) === entry.version,
            };
          });
        }),
    ),
  );
}

function targetsOf(
  listed: readonly Listed[],
  prefix: Uint8Array,
  read: (key: Uint8Array) => Awaitable<Entry | undefined>,
  admit: Admit | undefined,
): Awaitable<(Entry | undefined)[]> {
  const reads = new Map<string, Awaitable<Entry | undefined>>();
  const readOnce = ([, { value }]: Listed): Awaitable<Entry | undefined> => {
    const name = keyText(value);
    if (!reads.has(name)) reads.set(name, read(joinBytes(prefix, value)));
    return reads.get(name);
  };
  if (admit === undefined) return all(listed.map(readOnce));
  for (const [, entry] of listed) admit(entry);
  const after = (earlier: (Entry | undefined)[]): Awaitable<(Entry | undefined)[]> => {
    const part = listed.slice(earlier.length, earlier.length + ADMITTED_AT_ONCE);
    if (part.length === 0) return earlier;
    return whenReady(all(part.map(readOnce)), (targets) => {
      for (const target of targets) if (target !== undefined) admit(target);
      return after(earlier.concat(targets));
    });
  };
  return after([]);
}
