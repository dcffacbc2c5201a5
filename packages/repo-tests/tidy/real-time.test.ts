/**
 * Proves that no test reads the real clock, sets a timer or has a time-out of its own, except through
 * `packages/repo-tests/development/real-time.ts`: such a test fails when the machine is busy.
 */
import { expect, test } from 'vitest';

import { listFiles, read } from './repository.ts';

const REAL_TIME =
  /\b(?:set(?:Timeout|Interval)\(|set(?:Timeout|Interval) as |Date\.now\b|new Date\(\)|performance\.now\b|hrtime\b|AbortSignal\.timeout|vi\.wait(?:For|Until)|timeout: )/g;

/** What measures time, or runs for a time that its user gives. None of it runs as a test of a change, or bounds one. */
const MEASURES = [
  /^packages\/engine\/test\/(soak|stress)\/(?!.*\.test\.ts$)/,
  /^apps\/htkvctl\/test\/measure-cold-start\.ts$/,
  /^packages\/auth\/test\/.*-costs-the-same\.release\.test\.ts$/,
];

/** Leaves out comments, and strings on one line, such as the code that a lint rule has to refuse. */
function usesIn(text: string): string[] {
  const code = text.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g, '');
  return code.match(REAL_TIME) ?? [];
}

test('tests leave real time to one helper', () => {
  const tests = listFiles(
    (path) =>
      /^((packages|apps)\/[^/]+\/test|benchmarks\/test|packages\/repo-tests\/tidy)\/.*\.ts$/.test(path) &&
      path !== 'packages/repo-tests/tidy/real-time.test.ts' &&
      !MEASURES.some((pattern) => pattern.test(path)),
  );
  expect(tests.length).toBeGreaterThan(400);
  expect(tests.flatMap((path) => usesIn(read(path)).map((use) => `${path}: ${use}`))).toEqual([]);
});

test('the rule sees each kind, and not its name in a string or a comment', () => {
  const uses = ['setTimeout(go, 5)', 'Date.now()', 'performance.now()', 'vi.waitFor(go)', '{ timeout: 5 }'];
  for (const use of uses) expect(usesIn(use), use).toHaveLength(1);
  expect(usesIn("useFakeTimers({ toFake: ['setTimeout'] }); // Date.now()")).toEqual([]);
});
