/** Whether one timeline has all commits of another. Pure. */
import type { Branch, Catalog } from '../bucket/catalog.ts';
import type { Link, State } from '../format/names.ts';
import { branchWith } from './restore-path.ts';

interface Point {
  readonly line: string;
  readonly state: State;
}

/** False also if the listing does not prove it, as after a restore from a file. */
export function descendsFrom(catalog: Catalog, later: Branch, earlier: Branch): boolean {
  const forkOf = (line: string): Link | undefined =>
    catalog.links.find((link) => link.kind === 'fork' && link.line === line);
  const contains = ({ line, state }: Point, isWhole: boolean): boolean => {
    if (line !== earlier.line) {
      const fork = forkOf(line);
      // Only a fork with a base says whether it has all commits of its state.
      const hasWholeState = fork?.base !== undefined && fork.base.until === undefined;
      return fork !== undefined && contains({ line: fork.other, state: fork.state }, hasWholeState);
    }
    if (state.index === earlier.tip.index) return isWhole && state.id === earlier.tip.id;
    const branch = branchWith(catalog, line, state);
    return (
      state.index > earlier.tip.index &&
      branch !== undefined &&
      branch === branchWith(catalog, line, earlier.tip)
    );
  };
  return contains({ line: later.line, state: later.tip }, true);
}
