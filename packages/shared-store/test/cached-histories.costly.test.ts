/** Proves with real processes that cached reads are linearizable, while owners are killed and guests are stopped or blocked. */
import { fork, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { findViolation, type Operation } from '@htkv/development/linearizable';
import { has } from '@htkv/development/platform';
import { jitter } from '@htkv/development/real-time';
import { forSeeds } from '@htkv/development/trials';
import { openShared } from '@htkv/shared-store';
import { expect, onTestFinished, test } from 'vitest';

const CALLS = 3000;
const hasChangeFile = (dataDir: string): boolean =>
  readdirSync(dataDir).some((name) => name.startsWith('LOCK.changes-'));

async function start(dataDir: string, number: number, seed: string): Promise<ChildProcess> {
  const program = join(import.meta.dirname, 'recording-member.ts');
  const member = fork(program, [dataDir, String(number), seed], { execArgv: [] });
  onTestFinished(() => void member.kill('SIGKILL'));
  await once(member, 'message');
  return member;
}

test.runIf(has('linux'))('the history of four processes is linearizable', async () => {
  await forSeeds('cached histories', 2, async (seed) => {
    const dataDir = freshDirectory();
    const members = await Promise.all([0, 1, 2, 3].map((number) => start(dataDir, number, seed)));
    const history: Operation[] = [];
    const run = async (member: ChildProcess): Promise<void> => {
      member.send(CALLS);
      history.push(...((await once(member, 'message'))[0] as Operation[]));
    };
    while (members.length > 2) {
      await Promise.all(members.map(run));
      expect(hasChangeFile(dataDir)).toBe(true);
      const { pid } = JSON.parse(readFileSync(join(dataDir, 'LOCK'), 'utf8')) as { pid: number };
      const [owner] = members.splice(
        members.findIndex((member) => member.pid === pid),
        1,
      );
      // One guest is stopped among its calls, and continues when the next owner has written.
      const [stopped, ...others] = members;
      const [late, ...running] = members.map(run);
      await jitter(5);
      stopped!.kill('SIGSTOP');
      owner!.kill('SIGKILL');
      await Promise.all(running);
      await Promise.all(others.map(run));
      stopped!.kill('SIGCONT');
      await late;
    }
    for (const member of members) member.kill('SIGKILL');
    await Promise.all(members.map((member) => once(member, 'exit')));
    expect(findViolation(history)?.message).toBeUndefined();
  });
});

test.runIf(has('linux')).for([
  ['an owner', `(await import('@htkv/shared-store')).openShared`],
  ['a plain engine', `(await import('@htkv/engine')).SingleNodeEngine.open`],
])('a guest that is blocked while its owner is killed sees the write of %s', async ([, open]) => {
  const dataDir = freshDirectory();
  const owner = await start(dataDir, 0, '');
  await using guest = await openShared({ dataDir, memoryBudget: 2 ** 24, ballastBytes: 0 });
  await guest.put('key', 'old');
  for (let count = 0; count < 100; count += 1) await guest.get('key');
  expect(hasChangeFile(dataDir)).toBe(true);
  owner.kill('SIGKILL');
  const program = `const open = () => (async () => ${open}({ dataDir: process.argv[1], ballastBytes: 0 }))();
    const again = (error) => (error.code === 'STORAGE_LOCKED' ? open().catch(again) : Promise.reject(error));
    await (await open().catch(again)).put('key', 'new');
    process.kill(process.pid, 'SIGKILL');`;
  const options = { cwd: import.meta.dirname, encoding: 'utf8' } as const;
  const successor = spawnSync(process.execPath, ['--input-type=module', '-e', program, dataDir], options);
  expect(successor).toMatchObject({ stderr: '', signal: 'SIGKILL' });
  expect(await guest.getString('key')).toBe('new');
});
