/** Proves that a process which is killed at any moment, resizes included, loses no acknowledged write and leaves no part of a batch. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

import { scaled } from '@htkv/development/trials';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf, opener } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

const PROGRAM = fileURLToPath(new URL('writing-program.ts', import.meta.url));
const ROUNDS = scaled(6, 2);
const text = new TextDecoder();

/** The last acknowledged round when the process was killed, after `lines` rounds. */
async function runUntil(directory: string, first: number, lines: number): Promise<number> {
  const program = spawn(process.execPath, [PROGRAM, directory, String(first)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let output = '';
  program.stdout.on('data', (chunk: Buffer) => {
    output += String(chunk);
    if (output.split('\n').length > lines) program.kill('SIGKILL');
  });
  await once(program, 'close');
  return Number(output.split('\n').at(-2));
}

test('killed again and again', async () => {
  const directory = freshDirectory();
  let acknowledged = 0;
  for (let round = 0; round < ROUNDS; round += 1) {
    acknowledged = await runUntil(directory, acknowledged + 1, 3 + round * 7);
    expect(acknowledged).toBeGreaterThan(0);
    const store = await ShardedStore.open(await enginesOf(directory, 1), { open: opener(directory) });
    const values = (await store.values({ prefix: 'key ' }).toArray()).map((value) =>
      Number(text.decode(value)),
    );
    expect(values).toHaveLength(40);
    expect(new Set(values).size).toBe(1);
    expect(values[0]).toBeGreaterThanOrEqual(acknowledged);
    const single = await store.get(`single ${acknowledged % 100}`);
    expect(Number(text.decode(single))).toBeGreaterThanOrEqual(acknowledged);
    acknowledged = values[0]!;
    await store.close();
  }
});
