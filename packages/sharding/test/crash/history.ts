/** The commits of a model, and whether a state can have come from them. Each writes its number, and they take effect in that order. */

export interface Operation {
  readonly id: number;
  readonly sets: string[];
  readonly deletes: string[];
  /** The operations whose values it has read. */
  readonly read: number[];
  /** What it is known to survive; `refused` if it must never show. */
  fate: 'unknown' | 'refused' | 'kill' | 'power failure';
}

/** For each key that is present, the operation that wrote it. */
export type State = ReadonlyMap<string, number>;

/** What is wrong with a state, in which the operations with these fates must have taken effect. */
export function faultsOf(
  state: State,
  history: readonly Operation[],
  kept: readonly Operation['fate'][],
): string[] {
  const faults: string[] = [];
  const made = new Set([
    ...state.values(),
    ...history.flatMap(({ id, fate }) => (kept.includes(fate) ? id : [])),
  ]);
  const isDeletedFrom = (id: number, key: string): boolean =>
    history.slice(id).some(({ deletes, fate }) => fate !== 'refused' && deletes.includes(key));
  for (const id of made) {
    const { sets, deletes, read, fate } = history[id]!;
    if (fate === 'refused') faults.push(`${id} was refused`);
    for (const earlier of read) made.add(earlier);
    for (const key of [...sets, ...deletes]) {
      const found = state.get(key);
      if (found === undefined ? !isDeletedFrom(id, key) : found < id)
        faults.push(`${id} has taken effect, but ${key} is at ${found}`);
    }
  }
  return faults;
}
