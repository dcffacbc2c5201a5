/** Which timelines have commits that a later one neither contains nor has replaced on purpose. Pure. */
import type { Branch, Catalog } from '../bucket/catalog.ts';
import { parseLine, type Link } from '../format/names.ts';

/** The branches of other timelines that conflict with `line`. */
export function conflictsWith(line: string, ends: readonly Branch[], links: readonly Link[]): Branch[] {
  const byLine = Map.groupBy(links, (link) => link.line);
  const inherited: Link[] = [];
  let oldest = line;
  for (let next: string | undefined = line; next !== undefined;) {
    oldest = next;
    const own = byLine.get(oldest) ?? [];
    inherited.push(...own);
    next = own.find(({ kind }) => kind === 'fork')?.other;
  }
  const [known, branches] = [
    Map.groupBy(inherited, ({ other }) => other),
    Map.groupBy(ends, (end) => end.line),
  ];
  return ends.filter((end) => {
    if (end.line === line) return false;
    const states = known.get(end.line)?.map(({ state }) => state);
    if (states === undefined) return conflictsByName(end, oldest);
    // A link may name a state whose upload has failed, or whose object is lost.
    const index = branches.get(end.line)?.length === 1 ? end.tip.index - Number(end.isAbandoned) : Infinity;
    return !states.some((state) => state.id === end.tip.id || state.index > index);
  });
}

/** Where the links end, because an ancestor was deleted or was written by 0.4.0, only its name is left to decide by. */
function conflictsByName({ line, tip }: Branch, ancestor: string): boolean {
  const [own, { begin, family, rival }] = [parseLine(line), parseLine(ancestor)];
  return own.begin >= begin || tip.time > begin || own.begin === rival || own.family !== family;
}

/** The other branches that have commits which a store restored from `branch` lacks. */
export function givenUpBy({ branches, links }: Catalog, branch: Branch): Branch[] {
  const siblings = branches.filter((other) => other !== branch && other.line === branch.line);
  return [...conflictsWith(branch.line, branches, links), ...siblings];
}
