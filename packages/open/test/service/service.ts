/**
 * A service with the default options and a steady load: `service.ts DIRECTORY SECONDS [guest]`. The owner starts the guest, and
 * prints a {@link Sample} as JSON every ten seconds.
 */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';

import { jitter, systemTime } from '@htkv/development/real-time';
import { open } from '@htkv/open';

export interface Sample {
  readonly seconds: number;
  readonly ownerMiB: number;
  readonly guestMiB: number;
  readonly cacheMiB: number;
  readonly storeMiB: number;
  readonly backupMiB: number;
  readonly lagMs: number;
  readonly stallMs: number;
  readonly sessions: number;
  readonly waitingJobs: number;
}

interface User {
  readonly id: number;
  readonly email: string;
  readonly seenAt: number;
  readonly about: string;
}

const USERS = 100_000;
const SESSION_MS = 60_000;
const TICK_MS = 100;
const SAMPLE_MS = 10_000;
const TEXT = 'x'.repeat(200);
const MEBIBYTE = 2 ** 20;

const [directory = '', seconds = '', role] = process.argv.slice(2);
const [dataDir, backup] = [join(directory, 'data'), join(directory, 'backup')];
const beganAt = systemTime();
const endsAt = beganAt + 1000 * Number(seconds);
const db = await open(dataDir, { backup });
const users = await db.collection('users', {
  key: (user: User) => user.id,
  indexes: { email: { of: (user) => user.email, unique: true }, seenAt: (user) => user.seenAt },
});
const mails = db.queue<{ to: number; text: string }>('mails');
let serial = role === 'guest' ? USERS / 2 : 0;

await (role === 'guest' ? runGuest() : runOwner());
await db.close();

async function runOwner(): Promise<void> {
  for (let first = 0; first < USERS; first += 1000) {
    const ids = Array.from({ length: 1000 }, (_, index) => first + index);
    await users.putMany(ids.map((id) => ({ id, email: `user${id}@example.com`, seenAt: 0, about: TEXT })));
  }
  const guest = fork(import.meta.filename, [directory, String((endsAt - systemTime()) / 1000), 'guest']);
  const exit = once(guest, 'exit');
  let guestMiB = 0;
  guest.on('message', (mebibytes: number) => void (guestMiB = mebibytes));
  await Promise.all([
    repeat(500, () => db.put(['session', crypto.randomUUID()], TEXT, { ttl: SESSION_MS })),
    repeat(500, touchUser),
    repeat(100, () => mails.add({ to: nextUser(), text: TEXT })),
    printSamples(() => guestMiB),
  ]);
  const [status] = (await exit) as [number | null];
  if (status !== 0) throw new Error('the guest has failed');
}

async function runGuest(): Promise<void> {
  mails.work(({ to }) => users.get(to), { concurrency: 8 });
  await Promise.all([
    repeat(100, touchUser),
    repeat(100, () => users.by.email.get(`user${nextUser()}@example.com`)),
    repeat(10, () => users.by.seenAt.page({ reverse: true, limit: 20 })),
    repeat(10, () => Promise.resolve(process.send!(residentMebibytes()))),
  ]);
}

function nextUser(): number {
  return ((serial += 1) * 7919) % USERS;
}

function touchUser(): Promise<unknown> {
  return users.update(nextUser(), (user) => ({ ...user, seenAt: systemTime() }));
}

async function repeat(perSecond: number, call: () => Promise<unknown>): Promise<void> {
  const length = (perSecond * TICK_MS) / 1000;
  while (systemTime() < endsAt) await Promise.all([jitter(TICK_MS), ...Array.from({ length }, call)]);
}

async function printSamples(guestMiB: () => number): Promise<void> {
  const delays = monitorEventLoopDelay();
  delays.enable();
  while (systemTime() + SAMPLE_MS < endsAt) {
    delays.reset();
    await jitter(SAMPLE_MS);
    const stallMs = Math.round(delays.max / 1e6);
    const { cachedBytes, backup: state } = await db.stats();
    if (state?.failure !== undefined) throw new Error(state.failure);
    const sample: Sample = {
      seconds: Math.round((systemTime() - beganAt) / 1000),
      ownerMiB: residentMebibytes(),
      guestMiB: guestMiB(),
      cacheMiB: Math.round(cachedBytes / MEBIBYTE),
      storeMiB: mebibytesIn(dataDir),
      backupMiB: mebibytesIn(backup),
      lagMs: state!.lagMs,
      stallMs,
      sessions: await db.count({ prefix: ['session'] }),
      waitingJobs: (await mails.counts()).waiting,
    };
    process.stdout.write(`${JSON.stringify(sample)}\n`);
  }
}

function residentMebibytes(): number {
  return Math.round(process.memoryUsage.rss() / MEBIBYTE);
}

function mebibytesIn(folder: string): number {
  const sizeOf = (name: string): number => statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0;
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return Math.round(names.reduce((sum, name) => sum + sizeOf(name), 0) / MEBIBYTE);
}
