/**
 * Proves with real processes that a guest's reads from the files are linearizable, while segments come and go, entries expire,
 * writes are rolled back, owners are killed and guests are stopped or blocked. No read may fail, so none reports a race as damage.
 */
import { fork, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { findViolation } from '@htkv/development/linearizable';
import { has } from '@htkv/development/platform';
import { jitter, moment } from '@htkv/development/real-time';
import { forSeeds } from '@htkv/development/trials';
import { openShared } from '@htkv/shared-store';
import { expect, onTestFinished, test } from 'vitest';

import type { Condition, Period, Recording } from './recording-member.ts';

const CALLS = 2000;
const ROUNDS_MAX = 100;

const hasChangeFile = (dataDir: string): boolean =>
  readdirSync(dataDir).some((name) => name.startsWith('LOCK.changes-'));

async function start(
  count: number,
  dataDir: string,
  seed = '',
  condition: Condition = 'killed owners',
): Promise<ChildProcess[]> {
  const program = join(import.meta.dirname, 'recording-member.ts');
  const began = String(moment());
  const members = Array.from({ length: count }, (_, number) =>
    fork(program, [dataDir, String(number), seed, condition, began], { execArgv: [] }),
  );
  onTestFinished(() => members.forEach((member) => member.kill('SIGKILL')));
  await Promise.all(members.map(replyOf));
  return members;
}

function replyOf(member: ChildProcess): Promise<Recording> {
  return new Promise((resolve, reject) => {
    const fail = (): void => reject(new Error('a member has exited; see its output'));
    member.once('exit', fail).once('message', (reply) => {
      member.off('exit', fail);
      resolve(reply as Recording);
    });
  });
}

function run(member: ChildProcess): Promise<Recording> {
  member.send(CALLS);
  return replyOf(member);
}

async function check(members: ChildProcess[], recordings: Recording[]): Promise<void> {
  for (const member of members) member.kill('SIGKILL');
  await Promise.all(members.map((member) => once(member, 'exit')));
  expect(findViolation(recordings.flatMap(({ history }) => history))?.message).toBeUndefined();
}

function periodsWithFileReads(recordings: Recording[]): Period[] {
  const reads = recordings.flatMap(({ fileReads }) => fileReads);
  const periods = recordings.flatMap((recording) => recording.periods);
  return periods.filter(([from, to]) => reads.some((at) => from < at && at < to));
}

// So many periods of a condition must have had a read from the files. On a busy machine, that takes more rounds.
test.runIf(has('linux')).for([
  ['compaction', 10],
  ['reordering', 10],
  ['expiry', 50],
  ['a full disk', 12],
] as const)('the history of three processes is linearizable under %s', async ([condition, periodsMin]) => {
  await forSeeds(`cached histories under ${condition}`, 1, async (seed) => {
    const members = await start(3, freshDirectory(), seed, condition);
    const recordings: Recording[] = [];
    let periods = 0;
    for (let round = 0; round < ROUNDS_MAX && periods < periodsMin; round += 1) {
      const latest = await Promise.all(members.map(run));
      recordings.push(...latest);
      periods += periodsWithFileReads(latest).length;
    }
    await check(members, recordings);
    expect(periods).toBeGreaterThanOrEqual(periodsMin);
  });
});

test.runIf(has('linux'))(
  'the history of four processes is linearizable while owners are killed',
  async () => {
    await forSeeds('cached histories', 1, async (seed) => {
      const dataDir = freshDirectory();
      const members = await start(4, dataDir, seed);
      const recordings: Recording[] = [];
      for (;;) {
        const round = await Promise.all(members.map(run));
        recordings.push(...round);
        // Each guest reads from the files of each owner.
        expect(round.filter(({ fileReads }) => fileReads.length > 0)).toHaveLength(members.length - 1);
        if (members.length === 2) break;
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
        recordings.push(...(await Promise.all(running)), ...(await Promise.all(others.map(run))));
        stopped!.kill('SIGCONT');
        recordings.push(await late!);
      }
      await check(members, recordings);
    });
  },
);

test.runIf(has('linux')).for([
  ['an owner', `(await import('@htkv/shared-store')).openShared`],
  ['a plain engine', `(await import('@htkv/engine')).SingleNodeEngine.open`],
])('a guest that is blocked while its owner is killed sees the write of %s', async ([, open]) => {
  const dataDir = freshDirectory();
  const [owner] = await start(1, dataDir);
  await using guest = await openShared({ dataDir, memoryBudget: 2 ** 24, ballastBytes: 0 });
  await guest.put('key', 'old');
  for (let count = 0; count < 100; count += 1) await guest.get('key');
  expect(hasChangeFile(dataDir)).toBe(true);
  owner!.kill('SIGKILL');
  const program = `const open = () => (async () => ${open}({ dataDir: process.argv[1], ballastBytes: 0 }))();
    const again = (error) => (error.code === 'STORAGE_LOCKED' ? open().catch(again) : Promise.reject(error));
    await (await open().catch(again)).put('key', 'new');
    process.kill(process.pid, 'SIGKILL');`;
  const options = { cwd: import.meta.dirname, encoding: 'utf8' } as const;
  const successor = spawnSync(process.execPath, ['--input-type=module', '-e', program, dataDir], options);
  expect(successor).toMatchObject({ stderr: '', signal: 'SIGKILL' });
  expect(await guest.getString('key')).toBe('new');
});
