/** Proves that transactions of several threads, with default settings, keep their invariant in every range and through kills. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

import { scaled } from '@htkv/development/trials';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

const PROGRAM = fileURLToPath(new URL('transferring-program.ts', import.meta.url));
const text = new TextDecoder();

test('transfers keep their sum', async () => {
  const directory = freshDirectory();
  for (let round = 0; round < scaled(8, 2); round += 1) {
    const program = spawn(process.execPath, [PROGRAM, directory], { stdio: ['ignore', 'pipe', 'inherit'] });
    let lines = 0;
    program.stdout.on('data', (chunk: Buffer) => {
      lines += chunk.length;
      if (lines > 20 + 7 * round) program.kill('SIGKILL');
    });
    await once(program, 'close');
    expect(program.killed).toBe(true);
    await using store = await ShardedStore.open(await enginesOf(directory, 3));
    const balances = await store.values().toArray();
    expect(balances.reduce((sum, value) => sum + Number(text.decode(value)), 0)).toBe(1200);
  }
});
