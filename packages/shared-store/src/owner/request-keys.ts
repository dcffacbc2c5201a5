/** What a request reads or writes, in the terms of reservations. */
import { boundsOf, checkRange, type SnapshotRead, type UsedKeys } from '@htkv/store/internal';

import type { Write } from '../protocol/requests.ts';

/** A process checks a write before it sends it, so all its keys are bytes. */
export function keysOfWrite(write: Write, isSystem: boolean): UsedKeys {
  const used =
    write.type === 'commit' ? { ...write.options, commands: write.commands } : { commands: [write] };
  return inSpace(used as UsedKeys, isSystem);
}

/** With `reached`, a range counts only up to that key. */
export function keysOfRead(read: SnapshotRead, isSystem: boolean, reached: Uint8Array | undefined): UsedKeys {
  if (!('range' in read))
    return inSpace({ commands: [], conditions: read.keys.map((key) => ({ key })) }, isSystem);
  const { keys, reverse } = checkRange(read.range);
  const end = reverse ? { lower: reached, lowerInclusive: true } : { upper: reached, upperInclusive: true };
  return inSpace({ commands: [], ranges: [boundsOf({ ...keys, ...(reached && end) })] }, isSystem);
}

export function inSpace(used: UsedKeys, isSystem: boolean): UsedKeys {
  if (!isSystem) return used;
  const marked = <Item>(items: readonly Item[] = []): Item[] =>
    items.map((item) => ({ ...item, system: true }));
  return {
    commands: marked(used.commands),
    conditions: marked(used.conditions),
    ranges: marked(used.ranges),
  };
}
