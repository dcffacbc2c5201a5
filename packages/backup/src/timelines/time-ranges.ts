/** The times of a branch that can be restored, as far as a listing shows. Pure. */
import { missingSnapshot, type Branch, type Catalog } from '../bucket/catalog.ts';
import { baseOf, isComplete, pathToFork } from './restore-path.ts';

/** A restorable time range. Both ends are inclusive. */
export interface TimeRange {
  readonly from: Date;
  readonly to: Date;
}

export function rangesOf(catalog: Catalog, branch: Branch): TimeRange[] {
  const { root, steps, snapshots } = branch;
  const whole = new Set(snapshots.filter(isComplete).map(({ state }) => state.id));
  if (pathToFork(catalog, baseOf(catalog, branch)) !== undefined) whole.add(root.id);
  const ranges: { from: Date; to: Date }[] = [];
  let isReached = false;
  for (const { kind, to } of [{ kind: 'gap', to: root }, ...steps]) {
    const time = new Date(to.time);
    isReached &&= kind === 'changes';
    if (isReached) ranges.at(-1)!.to = time;
    else if (whole.has(to.id)) ranges.push({ from: time, to: time });
    isReached ||= whole.has(to.id);
  }
  return ranges;
}

/** Names what is missing if the first state of a branch cannot be restored. */
export function missingStart(catalog: Catalog, branch: Branch): string {
  const fork = baseOf(catalog, branch);
  return fork === undefined ? missingSnapshot(catalog, branch.line, branch.root) : `${fork.other}/*`;
}
