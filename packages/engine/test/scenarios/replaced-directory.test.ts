/** A writer whose path comes to lead to another store stays with its own directory or stops, and never changes the other one. */
import { cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { rejectionOf, resultOf } from '@htkv/development/results';
import { SingleNodeEngine } from '@htkv/engine';
import { describe, expect, test } from 'vitest';

const WRITES = 20;

function filesOf(directory: string): Map<string, Buffer> {
  const names = readdirSync(directory).filter((name) => name !== 'LOCK');
  return new Map(names.map((name) => [name, readFileSync(join(directory, name))]));
}

/** Returns the acknowledged keys. Some values get a file of their own, and segments end. */
async function write(engine: SingleNodeEngine): Promise<string[]> {
  const keys: string[] = [];
  for (let count = 0; count < WRITES; count += 1) {
    const outcome = await resultOf(
      engine.put(`key ${count}`, new Uint8Array(count % 7 === 6 ? 20_000 : 900)),
    );
    if (outcome === 'applied') keys.push(`key ${count}`);
  }
  await rejectionOf(engine.runCompactionNow({ whole: true }));
  await rejectionOf(engine.close());
  return keys;
}

describe.runIf(has('linux')).for([{ workerThreads: 0 }, { inlineSync: false }])('with %o', (config) => {
  const open = (dataDir: string): SingleNodeEngine =>
    SingleNodeEngine.openSync({ dataDir, memoryBudget: 2 ** 20, maxSegmentSize: 8192, ...config });

  /** A store in `old`, open by the link `current`, and a copy of it in `new`. */
  function deployed(copied: 'closed' | 'open'): [SingleNodeEngine, (path: string) => string] {
    const top = freshDirectory();
    const at = (path: string): string => join(top, path);
    mkdirSync(at('old'));
    symlinkSync('old', at('current'));
    let engine = open(at('current/kv'));
    engine.putSync('first', '', { durability: 'disk' });
    if (copied === 'closed') engine.closeSync();
    cpSync(at('old'), at('new'), { recursive: true });
    if (copied === 'closed') engine = open(at('current/kv'));
    engine.putSync('second', '', { durability: 'disk' });
    return [engine, at];
  }

  test.for(['closed', 'open'] as const)(
    'it stays when a link is switched to a copy of the %s store',
    async (copied) => {
      const [engine, at] = deployed(copied);
      const before = filesOf(at('new/kv'));
      rmSync(at('current'));
      symlinkSync('new', at('current'));
      expect(engine.stats().segments[0]!.path).toContain(at('current/kv'));
      expect(await write(engine)).toHaveLength(WRITES);
      expect(filesOf(at('new/kv'))).toEqual(before);
      expect(readdirSync(at('old/kv'))).not.toContain('LOCK');
      await using own = open(at('old/kv'));
      expect(own.size).toBe(WRITES + 2);
    },
  );

  test.for(['closed', 'open'] as const)(
    'it stops when a copy of the %s store is renamed into its place',
    async (copied) => {
      const [engine, at] = deployed(copied);
      const before = filesOf(at('new/kv'));
      renameSync(at('old'), at('moved'));
      renameSync(at('new'), at('old'));
      const acknowledged = await write(engine);
      expect(acknowledged.length).toBeLessThan(WRITES);
      expect(filesOf(at('old/kv'))).toEqual(before);
      await using own = open(at('moved/kv'));
      expect(acknowledged.filter((key) => !own.has(key))).toEqual([]);
    },
  );

  test.for(['closed', 'open'] as const)(
    'it stops when its files are replaced by those of the %s store',
    async (copied) => {
      const [engine, at] = deployed(copied);
      for (const name of readdirSync(at('old/kv'))) rmSync(at(`old/kv/${name}`));
      cpSync(at('new'), at('old'), { recursive: true });
      expect((await write(engine)).length).toBeLessThan(WRITES);
      expect(filesOf(at('old/kv'))).toEqual(filesOf(at('new/kv')));
    },
  );
});
