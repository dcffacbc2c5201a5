/**
 * Proves that the database passes the suite of `abstract-level`, which runs everything on a sublevel too:
 * over engines, and over stores that have neither snapshots nor synchronous reads. Its tests of opening also
 * run on databases with a path.
 */
import { createRequire } from 'node:module';
import { join } from 'node:path';

import { IS_FULL_SCALE } from '@htkv/development/trials';
import { HtkvLevel, type LevelOptions } from '@htkv/adapters/level';
import { prefixed, type SingleNodeEngine } from '@htkv/engine';
import { AbstractSublevel, type AbstractResource } from 'abstract-level';
import { afterAll, expect, test } from 'vitest';

import { freshDirectory, smallEngine } from '../fresh-engine.ts';
import { remoteStore } from './remote-store.ts';
import { tapeReport, type RegisterTape } from './tape-report.ts';

interface SuiteOptions {
  readonly test: RegisterTape;
  readonly factory: (options?: LevelOptions) => HtkvLevel;
}

// The suite has no type declarations.
const require = createRequire(import.meta.url);
const suite = require('abstract-level/test') as {
  (options: SuiteOptions): void;
  common(options: SuiteOptions): object;
};

/** A database that detects when a test is done with it: when it is closed, or all its sublevels are. */
class TestedLevel extends HtkvLevel {
  readonly engine: SingleNodeEngine;
  readonly #sublevels = new Set<object>();
  #hadSublevels = false;

  constructor(engine: SingleNodeEngine, options?: LevelOptions) {
    super(engine, options);
    this.engine = engine;
  }

  get isDone(): boolean {
    return this.status === 'closed' || (this.#hadSublevels && this.#sublevels.size === 0);
  }

  override attachResource(resource: AbstractResource): void {
    super.attachResource(resource);
    if (!(resource instanceof AbstractSublevel)) return;
    this.#sublevels.add(resource);
    this.#hadSublevels = true;
  }

  override detachResource(resource: AbstractResource): void {
    super.detachResource(resource);
    this.#sublevels.delete(resource);
  }
}

const directory = freshDirectory();
const engines: SingleNodeEngine[] = [];
/** Engines that are empty. Opening one for each of two thousand databases would take minutes. */
const free: SingleNodeEngine[] = [];
const databases = new Set<TestedLevel>();

afterAll(async () => {
  for (const engine of engines) await engine.close();
});

function overEngine(options?: LevelOptions): HtkvLevel {
  const database = new TestedLevel(free.pop() ?? newEngine(), options);
  databases.add(database);
  return database;
}

function newEngine(): SingleNodeEngine {
  const engine = smallEngine(join(directory, String(engines.length)));
  engines.push(engine);
  return engine;
}

/** Called between two tests: some databases serve several. */
function reuseEngines(): void {
  for (const database of databases) {
    if (!database.isDone) continue;
    databases.delete(database);
    database.engine.clearSync();
    free.push(database.engine);
  }
}

test('the suite passes over engines', async () => {
  const { assertions, failures } = await tapeReport(
    (tape) => suite({ test: tape, factory: overEngine }),
    reuseEngines,
  );
  expect(failures).toEqual([]);
  expect(assertions).toBeGreaterThan(5000);
});

test.runIf(IS_FULL_SCALE)('the suite passes over prefixed views of an asynchronous store', async () => {
  const engine = newEngine();
  let count = 0;
  const factory = (options?: LevelOptions): HtkvLevel => {
    count += 1;
    return new HtkvLevel(remoteStore(prefixed(engine, `${count}/`)), options);
  };
  const { assertions, failures } = await tapeReport((tape) => suite({ test: tape, factory }));
  expect(failures).toEqual([]);
  expect(assertions).toBeGreaterThan(4200);
});

test('the tests of opening pass with a path', async () => {
  let count = 0;
  const factory = (options?: LevelOptions): HtkvLevel => {
    count += 1;
    return new HtkvLevel(join(directory, `path-${count}`), options);
  };
  const { assertions, failures } = await tapeReport((tape) => {
    const common = suite.common({ test: tape, factory });
    for (const part of ['open-test', 'open-create-if-missing-test', 'open-error-if-exists-test']) {
      const tests = require(`abstract-level/test/${part}`) as {
        all(tape: RegisterTape, common: object): void;
      };
      tests.all(tape, common);
    }
  });
  expect(failures).toEqual([]);
  expect(assertions).toBeGreaterThan(40);
});
