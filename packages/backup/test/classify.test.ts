/** Proves the status of each timeline, from the names of objects alone. */
import { expect, test } from 'vitest';

import { catalogOf } from '../src/bucket/catalog.ts';
import {
  changesName,
  lineName,
  linkName,
  nextState,
  ORIGIN,
  snapshotName,
  unchangedToken,
  type State,
} from '../src/format/names.ts';
import { classify } from '../src/timelines/classify.ts';

interface Timeline {
  /** The number of states with commits. */
  readonly writes: number;
  /** The position of the parent, and its number of writes at the fork. */
  readonly fork?: readonly [parent: number, writes: number];
  readonly supersedes?: number;
  /** The time of its last state. Default: shortly after its beginning. */
  readonly time?: number;
}

const NOW = 10_000;
const FUTURE = 10 ** 9;
const FIRST: Timeline = { writes: 2 };
const IDLE: Timeline = { writes: 0, fork: [0, 2] };
const lineAt = (position: number): string =>
  lineName({ begin: 1000 * (position + 1), family: 'f'.repeat(12), writer: 'a'.repeat(12) });

function listingOf(timelines: readonly Timeline[]): (readonly [string, number])[] {
  const names: string[] = [];
  const states: State[][] = [];
  for (const [position, { writes, fork, supersedes, time }] of timelines.entries()) {
    const [line, begin] = [lineAt(position), 1000 * (position + 1)];
    const root = nextState(ORIGIN, begin, fork && supersedes === undefined ? unchangedToken() : undefined);
    const own = [root];
    if (fork === undefined) {
      const span = { line, from: ORIGIN, to: root };
      names.push(snapshotName(span, 0, 'part'), snapshotName(span, 1, 'snapshot'));
    } else {
      const [other, state] = [lineAt(fork[0]), states[fork[0]]![fork[1]]!];
      names.push(linkName({ kind: 'fork', line, other, state, base: { until: undefined, root } }));
    }
    if (supersedes !== undefined) {
      const state = states[supersedes]!.at(-1)!;
      names.push(linkName({ kind: 'superseded', line, other: lineAt(supersedes), state }));
    }
    for (let step = 0; step < Math.max(1, writes); step += 1) {
      const from = own.at(-1)!;
      own.push(nextState(from, time ?? begin, writes === 0 ? unchangedToken() : undefined));
      names.push(changesName({ line, from, to: own.at(-1)! }));
    }
    states.push(own);
  }
  return names.map((name) => [name, 1]);
}

const CASES: [name: string, timelines: Timeline[], statuses: string][] = [
  ['no timeline', [], ''],
  ['one store', [FIRST], 'current'],
  ['a deployment', [FIRST, { writes: 1, fork: [0, 2] }], 'continued current'],
  ['a deployment that has not written yet', [FIRST, IDLE], 'continued current'],
  ['an overlap', [FIRST, { writes: 1, fork: [0, 1] }], 'conflicting conflicting'],
  ['a failed rollout', [FIRST, { writes: 0, fork: [0, 1] }], 'current idle'],
  [
    'two failed rollouts in a row',
    [FIRST, { writes: 0, fork: [0, 1] }, { writes: 0, fork: [1, 1] }],
    'current idle idle',
  ],
  ['two rollouts without writes', [FIRST, IDLE, IDLE], 'continued idle current'],
  ['a deployment after a failed one', [FIRST, IDLE, { writes: 1, fork: [0, 2] }], 'continued idle current'],
  [
    'writes after an outdated rollout',
    [FIRST, { writes: 0, fork: [0, 1] }, { writes: 1, fork: [1, 1] }],
    'conflicting continued conflicting',
  ],
  [
    'two successors with writes',
    [FIRST, { writes: 1, fork: [0, 2] }, { writes: 1, fork: [0, 2] }],
    'continued conflicting conflicting',
  ],
  ['a rollback', [FIRST, { writes: 1, fork: [0, 1], supersedes: 0 }], 'superseded current'],
  ['a fast clock without writes', [FIRST, { ...IDLE, time: FUTURE }], 'current idle'],
  ['a fast clock with writes', [FIRST, { writes: 1, fork: [0, 2], time: FUTURE }], 'continued current'],
  ['a deployment of 0.4.0, without links', [FIRST, { writes: 1 }], 'continued current'],
  ['an overlap of 0.4.0', [{ writes: 2, time: 2500 }, { writes: 1 }], 'conflicting conflicting'],
];

test.for(CASES)('%s', ([, timelines, expected]) => {
  const { statuses, branches, conflicts } = classify(catalogOf(listingOf(timelines)), { now: NOW });
  const lines = [...statuses.keys()];
  expect([...statuses.values()].join(' ')).toBe(expected);
  expect(branches.map(({ line }) => line)).toEqual(lines.filter((line) => statuses.get(line) !== 'idle'));
  expect(conflicts).toEqual(lines.filter((line) => statuses.get(line) === 'conflicting'));
});

test('an idle timeline that is kept has its branch, and causes no conflict', () => {
  const catalog = catalogOf(listingOf([FIRST, { writes: 0, fork: [0, 1] }]));
  expect(classify(catalog, { kept: [lineAt(1)] })).toMatchObject({ branches: [{}, {}], conflicts: [] });
});
