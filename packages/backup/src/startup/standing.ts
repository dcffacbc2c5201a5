/** Whether a store that is about to start lacks writes that its backup has. */
import type { SingleNodeEngine } from '@htkv/engine';
import { ShippingPort } from '@htkv/engine/internal';

import type { Catalog } from '../bucket/catalog.ts';
import { newToken, nextState, parseLine, parseState } from '../format/names.ts';
import { ProgressRecord } from '../ship/progress-record.ts';
import { conflictsOnceShipped, fork, isUnrelated } from '../ship/reconcile.ts';
import { classify } from '../timelines/classify.ts';

/** `unrelated`: the location has the backup of another store. */
export type Standing = 'current' | 'outdated' | 'unrelated';

/** A store is outdated if its first write would cause a conflict. One that ships meanwhile may be ahead of `listed`, but not behind it. */
export function standingOf(engine: SingleNodeEngine, listed: Catalog): Standing {
  const port = new ShippingPort(engine);
  const [record, now] = [port.record(), port.now()];
  const { progress, position, directory } = new ProgressRecord(engine, port, 0);
  const catalog = classify(listed, { kept: [progress.line, progress.parent?.line] });
  const latest = catalog.branches.at(-1);
  if (isUnrelated(catalog, progress.family)) return 'unrelated';
  if (record?.isOwn !== true || latest === undefined || parseLine(latest.line).family !== progress.family)
    return 'current';
  const writer = { progress, position, directory, now, logId: undefined, historyAfter: 0, token: newToken() };
  const placement = fork(catalog, progress.family, writer);
  const { parent } = placement.progress;
  // A restore of a chosen time, timeline or file goes back on purpose.
  if (parent === undefined || parent.listed !== undefined || parent.isFromFile === true) return 'current';
  if (conflictsOnceShipped(catalog, placement, nextState(placement.head, now)).length === 0) return 'current';
  // Each side of an existing conflict keeps running until an operator chooses.
  const state = parseState(parent.state);
  const isAtEnd = catalog.branches.some(
    ({ line, tip }) => line === parent.line && (tip.id === state.id || tip.index < state.index),
  );
  return isAtEnd && catalog.conflicts.includes(parent.line) ? 'current' : 'outdated';
}
