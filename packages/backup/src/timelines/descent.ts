/** Whether one state has all commits of another. Pure. */
import type { Catalog } from '../bucket/catalog.ts';
import { isUnchanged, type Link, type State } from '../format/names.ts';
import { branchWith } from './restore-path.ts';

export interface Point {
  readonly line: string;
  readonly state: State;
}

/** False also if the listing does not prove it, as after a restore from a file. */
export function descendsFrom(catalog: Catalog, later: Point, earlier: Point): boolean {
  const forkOf = (line: string): Link | undefined =>
    catalog.links.find((link) => link.kind === 'fork' && link.line === line);
  const contains = ({ line, state }: Point, isWhole: boolean): boolean => {
    if (line !== earlier.line) {
      const fork = forkOf(line);
      // Only a fork with a base says whether it has all commits of its state.
      const hasWholeState = fork?.base !== undefined && fork.base.until === undefined;
      return fork !== undefined && contains({ line: fork.other, state: fork.state }, hasWholeState);
    }
    if (state.index === earlier.state.index) return isWhole && state.id === earlier.state.id;
    const branch = branchWith(catalog, line, state);
    return (
      state.index > earlier.state.index &&
      branch !== undefined &&
      branch === branchWith(catalog, line, earlier.state)
    );
  };
  if (contains(later, true)) return true;
  const fork = isUnchanged(earlier.state) ? forkOf(earlier.line) : undefined;
  return fork !== undefined && descendsFrom(catalog, later, { line: fork.other, state: fork.state });
}
