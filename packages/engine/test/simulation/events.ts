/** What happens in a life besides writes: time, maintenance, snapshots, restarts, crashes, stalls and a full device. */
import { agree } from '../model-state.ts';
import { rest } from './bounds.ts';
import { checkSnapshot } from './checks.ts';
import { SYSTEM, type Life } from './life.ts';
import { newEntry, write, writeSteps } from './writes.ts';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** Past the time-out of a job, several of them, and the one after which writing ends. */
const STALLS_MS = [30, 1500, 1500, 7000, 7000, 7000, 100_000];
const SNAPSHOTS_MAX = 3;

export async function awaitPending(life: Life): Promise<void> {
  await life.machine.runUntil(Promise.all(life.pending.splice(0)));
}

function takeSnapshot(life: Life): void {
  const { engine, ledger, snapshots } = life;
  const keys = ledger.keys().filter((key) => !key.startsWith(SYSTEM));
  snapshots.push({ view: engine.snapshot(), entries: keys.map((key) => [key, ledger.get(key)]) });
  life.wasHeldBack = true;
  // The oldest ends only after a newer one has begun, as with overlapping transactions.
  if (snapshots.length > SNAPSHOTS_MAX) snapshots.shift()!.view[Symbol.dispose]();
}

/** Starts maintenance, and either waits for it, or lets the next steps run beside it. */
async function maintain(life: Life, call: Promise<unknown>): Promise<void> {
  if (life.random.chance(0.5)) await life.attempt(() => life.machine.runUntil(call));
  else life.leaveRunning(call);
}

/** Stalls the commit thread inside of a job, fills every frame with other pages, and lets the thread wake up. */
async function overwriteDuringStall(life: Life): Promise<void> {
  const { machine, profile } = life;
  const { thread } = machine;
  if (thread?.isUp !== true || profile.hasSmallDevice || thread.nextStallMs > 0) return;
  thread.nextStallMs = 7000;
  await write(life, [['hot:0', newEntry(life)]]);
  life.flush();
  for (let turns = 0; turns < 10 && thread.nextStallMs > 0; turns += 1) await machine.turn();
  const bytes = Math.min(profile.config.maxSegmentSize, 30_000);
  for (let left = Math.min(1.3 * 2 ** 20, 10 * profile.config.maxSegmentSize); left > 0; left -= bytes) {
    await write(life, [['large:0', newEntry(life, Infinity, bytes)]]);
  }
  await machine.runFor(7000);
  await verify(life);
}

async function verify({ engine, machine }: Life): Promise<void> {
  agree((await machine.runUntil(engine.verify())).findings, []);
}

export const eventSteps: Readonly<Record<string, (life: Life) => unknown>> = {
  'some turns of the event loop': async ({ machine, random }) => {
    for (let turns = random.between(1, 12); turns > 0; turns -= 1) {
      await machine.turn();
      machine.advance(random.pick([0, 0, 1, 10]));
    }
  },
  'await the calls under way': awaitPending,
  'await writes one by one': async (life) => {
    for (let writes = life.random.between(2, 12); writes > 0 && !life.hasCrashed; writes -= 1) {
      await writeSteps[life.random.pick(['add jobs', 'change hot keys', 'write a large value'])]!(life);
      life.flush();
      await awaitPending(life);
      if (!life.hasCrashed) life.followRollbacks();
      // An acknowledgement that came too early only shows if nothing is synced after it.
      if (life.random.chance(0.04)) life.crashIn(0);
      if (life.random.chance(0.1)) life.machine.thread?.die();
    }
  },
  flush: (life) => life.flush(),
  'seconds pass': ({ machine, random }) => machine.runFor(random.between(100, 3000)),
  'minutes pass': ({ machine, random }) => machine.runFor(random.between(1, 7) * MINUTE_MS),
  'nothing happens for a while': rest,
  'the clock jumps by days': ({ machine, random }) => machine.advance(random.between(1, 60) * DAY_MS),
  'the program computes': ({ machine, random }) => machine.compute(random.between(5, 80)),
  compact: (life) => maintain(life, life.engine.runCompactionNow({ whole: life.random.chance(0.15) })),
  checkpoint: (life) => maintain(life, life.engine.checkpoint()),
  verify,
  'take a snapshot': takeSnapshot,
  'read a snapshot': (life) =>
    life.snapshots.length > 0 && checkSnapshot(life, life.random.pick(life.snapshots)),
  'end a snapshot': ({ snapshots }) => snapshots.shift()?.view[Symbol.dispose](),
  restart: async (life) => {
    if (life.random.chance(0.3)) life.crashIn(life.random.between(1, 10));
    await life.close();
    await life.open();
  },
  'crash now': (life) => life.crashIn(0),
  'crash soon': (life) => life.crashIn(life.random.between(1, life.random.pick([5, 20, 80]))),
  'the commit thread stalls': (life) => {
    const { thread } = life.machine;
    if (thread === undefined) return;
    thread.nextStallMs = life.random.pick(STALLS_MS);
    life.mayBePoisoned ||= thread.nextStallMs > MINUTE_MS;
  },
  'the log in memory is written over during a stall': overwriteDuringStall,
  'the commit thread dies': ({ machine }) => machine.thread?.die(),
  'a message is lost': ({ machine: { thread } }) => thread && (thread.losesMessage = true),
  'a sync stalls': ({ machine, random }) => (machine.syncs!.nextStallMs = random.pick(STALLS_MS)),
  'other programs use the device': (life) => {
    const { machine, random, profile } = life;
    const { disk } = machine;
    if (!profile.hasSmallDevice) return;
    life.wasHeldBack = true;
    disk.capacity = random.chance(0.3) ? Infinity : disk.usedBytes + random.pick([0, 2000, 50_000, 300_000]);
  },
};
