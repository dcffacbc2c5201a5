/** Alternating rounds, so that whatever else the machine does disturbs all contestants alike. */

/** The results of each contestant, round by round. Each round starts with another one. */
export async function alternate<Result>(
  rounds: number,
  names: readonly string[],
  measure: (name: string, round: number) => Promise<Result> | Result,
): Promise<Record<string, Result[]>> {
  const results = Object.fromEntries(names.map((name): [string, Result[]] => [name, []]));
  for (let round = 0; round < rounds; round += 1) {
    for (let turn = 0; turn < names.length; turn += 1) {
      const name = names[(turn + round) % names.length]!;
      results[name]!.push(await measure(name, round));
    }
  }
  return results;
}

/** The median of one figure for each contestant, to four digits. */
export function mediansOf<Result>(
  results: Readonly<Record<string, readonly Result[]>>,
  figureOf: (result: Result) => number,
): Record<string, number> {
  return Object.fromEntries(
    Object.entries(results).map(([name, rounds]) => [
      name,
      Number(median(rounds.map(figureOf)).toPrecision(4)),
    ]),
  );
}

/** The middle value; of two middle ones the lower. */
export function median(values: ArrayLike<number>): number {
  return Float64Array.from(values).sort()[(values.length - 1) >> 1] ?? Number.NaN;
}

/** The duration of `work` in milliseconds. */
export async function timed(work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}
