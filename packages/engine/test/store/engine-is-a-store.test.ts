/** Proves that an engine passes the suite of stores, in the main thread and attached in a worker thread. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { storeSuite } from '@htkv/engine/testing';
import { afterAll, describe, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';
import { SuiteThread } from './suite-thread.ts';

describe('an engine', () => {
  storeSuite(() => new SimulatedMachine().open(), test);
});

describe.runIf(IS_FULL_SCALE)('an engine without an ordered index', () => {
  storeSuite(() => new SimulatedMachine().open({ ordered: false }), test);
});

describe.runIf(IS_FULL_SCALE)('the system keys of a package in an engine', () => {
  storeSuite(async () => {
    const engine = new SimulatedMachine().open();
    await engine.put('key', 'of users');
    return engine.system('suite');
  }, test);
});

describe.runIf(IS_FULL_SCALE)('an attached engine', () => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-suite-'));
  const thread = new SuiteThread();
  afterAll(async () => {
    await thread.end();
    rmSync(directory, { recursive: true });
  });
  let count = 0;
  storeSuite(
    () => {
      throw new Error('the test runs in the thread');
    },
    (name) => {
      test(`in its thread, ${name}`, async () => {
        const dataDir = join(directory, String((count += 1)));
        const engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 1024 * 1024 });
        try {
          await thread.run(name, engine.share());
        } finally {
          await engine.close();
        }
      });
    },
  );
});
