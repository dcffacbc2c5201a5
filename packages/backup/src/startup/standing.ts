/** Whether a store that is about to start lacks writes that its backup has. */
import type { SingleNodeEngine } from '@htkv/engine';
import { ShippingPort } from '@htkv/engine/internal';

import type { Catalog } from '../bucket/catalog.ts';
import { isOfCluster, newToken, nextState, parseLine, parseState } from '../format/names.ts';
import { ProgressRecord } from '../ship/progress-record.ts';
import { conflictsOnceShipped, fork, isUnrelated } from '../ship/reconcile.ts';
import { classify } from '../timelines/classify.ts';
import { descendsFrom, type Point } from '../timelines/descent.ts';

/**
 * `replaceable`: the latest state continues the store's last one, `shipped`. `diverged`: it does not, so the store must not be
 * replaced. `unrelated`: it is the backup of another store.
 */
export type Standing =
  | { readonly kind: 'current' | 'unrelated' }
  | { readonly kind: 'diverged'; readonly reason: string }
  | { readonly kind: 'replaceable'; readonly shipped: Point };

export const LACKS_WRITES = 'the latest state of the backup lacks writes of the directory';

const CURRENT: Standing = { kind: 'current' };

/** A store is outdated if its first write would cause a conflict. One that ships meanwhile may be ahead of `listed`, but not behind it. */
export function standingOf(engine: SingleNodeEngine, listed: Catalog): Standing {
  const port = new ShippingPort(engine);
  const [record, now] = [port.record(), port.now()];
  const { progress, position, directory } = new ProgressRecord(engine, port, 0);
  const catalog = classify(listed, { kept: [progress.line, progress.parent?.line] });
  const latest = catalog.branches.at(-1);
  if (isUnrelated(catalog, progress.family)) return { kind: 'unrelated' };
  if (record?.isOwn !== true || latest === undefined || parseLine(latest.line).family !== progress.family)
    return CURRENT;
  const writer = { progress, position, directory, now, logId: undefined, historyAfter: 0, token: newToken() };
  const placement = fork(catalog, progress.family, writer);
  const { parent } = placement.progress;
  // A restore of a chosen time, timeline or file goes back on purpose.
  if (parent === undefined || parent.listed !== undefined || parent.isFromFile === true) return CURRENT;
  if (conflictsOnceShipped(catalog, placement, nextState(placement.head, now)).length === 0) return CURRENT;
  // Each side of an existing conflict keeps running until an operator chooses.
  const state = parseState(parent.state);
  const isAtEnd = catalog.branches.some(
    ({ line, tip }) => line === parent.line && (tip.id === state.id || tip.index < state.index),
  );
  if (isAtEnd && catalog.conflicts.includes(parent.line)) return CURRENT;
  const shipped = parent.base?.sequence ?? -1;
  const hasShipped = port.lastSequence <= shipped + Number(record.sequence > shipped);
  // A fork needs no snapshot exactly if the state at which it begins can be restored.
  if (!hasShipped || placement.kind !== 'streaming' || isOfCluster(latest.line))
    return { kind: 'diverged', reason: 'the backup cannot restore all data that the directory has' };
  const point = { line: parent.line, state };
  if (!descendsFrom(catalog, { line: latest.line, state: latest.tip }, point))
    return { kind: 'diverged', reason: LACKS_WRITES };
  return progress.line === undefined || progress.isAlone === true
    ? { kind: 'replaceable', shipped: point }
    : { kind: 'diverged', reason: 'another store may have made them while this one was open' };
}
