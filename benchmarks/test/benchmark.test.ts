/**
 * Proves that the benchmark runs from start to end on a few keys, that every question fills its rows of the table, and
 * that wrong arguments are told. It says nothing about speed: whoever measures reads the numbers.
 */

import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';

import { readArguments } from '../command-line.ts';
import { QUESTIONS } from '../questions/all.ts';
import { picture } from '../report/picture.ts';
import type { Results } from '../report/page.ts';

const program = fileURLToPath(new URL('../main.ts', import.meta.url));
const names = QUESTIONS.map(({ name }) => name);

function run(...given: string[]): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, ['--expose-gc', program, ...given], { encoding: 'utf8' });
}

/** All questions together take minutes on a busy machine, so each run has a third of them. */
const RUNS = [0, 1, 2].map((third) => ({ third, asked: names.filter((_, index) => index % 3 === third) }));

test.for(RUNS)(
  'run $third prints a row for each of its questions, and leaves a report of all',
  ({ asked }) => {
    const out = mkdtempSync(join(tmpdir(), 'htkv-report-'));
    onTestFinished(() => rmSync(out, { recursive: true }));
    const { stdout, stderr, status } = run(
      '5000',
      '1',
      '--out',
      out,
      ...asked.flatMap((name) => ['--only', name]),
    );
    expect(stderr).toBe('');
    expect(status).toBe(0);
    expect(stdout).toContain(`Node ${process.versions.node}`);
    const rows = stdout.split('\n').filter((line) => /^\| (?!question|-)/.test(line));
    expect(rows.length).toBeGreaterThanOrEqual(asked.length);
    for (const row of rows) {
      expect(row).toMatch(/^(\| [^|]+ ){3}\| [\d.]+ (x|us|ms|B|ns\/key) +\| [^|]+ \| [^|]+ \|$/);
      expect(row).not.toContain('NaN');
    }

    const results = JSON.parse(readFileSync(join(out, 'results.json'), 'utf8')) as Results;
    expect(results.rows).toHaveLength(rows.length);
    expect(readFileSync(join(out, 'measured.md'), 'utf8')).toContain(`\n${rows.join('\n')}\n`);
    const report = readFileSync(join(out, 'report.html'), 'utf8');
    for (const { question } of results.rows) expect(report).toContain(question);
    const pictures = readdirSync(out).filter((name) => name.endsWith('.svg'));
    expect(pictures.includes('random-get.svg')).toBe(asked.includes('random-gets'));
    expect(report.match(/<svg /g)).toHaveLength(pictures.length);
  },
);

test('a picture has a bar for each store, its figures, and colours for light and dark pages', () => {
  const bars = [
    { name: 'htkv', value: 1_200_000 },
    { name: 'a < b', value: 300_000 },
  ];
  const svg = picture({ kind: 'bars', title: 'random get', unit: '/s', bars });
  for (const text of ['random get', 'htkv', '1.2 M/s', 'a &lt; b', '300 k/s']) expect(svg).toContain(text);
  expect(svg).toContain('prefers-color-scheme:dark');
  expect(svg).not.toMatch(/#0\d0\d0\d/);
});

describe('the arguments', () => {
  test('are 300,000 keys, 5 rounds and every question unless given', () => {
    expect(readArguments([], names)).toMatchObject({ keys: 300_000, rounds: 5, only: names });
    expect(readArguments(['5000', '2', '--only', 'hot-gets', '--out', 'here'], names)).toEqual({
      out: 'here',
      keys: 5000,
      rounds: 2,
      only: ['hot-gets'],
    });
  });

  test.for([
    [['many'], 'expected a number of keys from 4096 to 10000000, got many'],
    [['4095'], 'expected a number of keys from 4096 to 10000000, got 4095'],
    [['5000', '0'], 'expected a number of rounds from 1 to 100, got 0'],
    [['5000', '1', '2'], 'expected at most a number of keys and one of rounds, got 2 as well'],
    [['--only', 'gets'], `expected --only with one of ${names.join(', ')}, got gets`],
    [['--fast'], "Unknown option '--fast'"],
  ] as const)('%j are refused', ([given, message]) => {
    expect(() => readArguments(given, names)).toThrow(message);
  });

  test('that are wrong end the program with one line that says what was expected', () => {
    const { stdout, stderr, status } = run('4095');
    expect(stdout).toBe('');
    expect(stderr).toBe('expected a number of keys from 4096 to 10000000, got 4095\n');
    expect(status).toBe(1);
  });
});
