/** Runs one life: steps that its seed chooses, and the checks after each. */
import type { DirectoryImage } from '@htkv/development/damage';
import { SeededRandom } from '@htkv/storage/testing';

import { checkLogBound, rest } from './bounds.ts';
import { checkContents, checkHealth, checkImage } from './checks.ts';
import { damageCopies, imageOf } from './damaged-copies.ts';
import { awaitPending, eventSteps } from './events.ts';
import { Life } from './life.ts';
import { profileOf, type KindOfLife } from './profile.ts';
import { clear, fillSegments, newEntry, write, writeSteps } from './writes.ts';

const STEPS = 120;
const steps = { ...writeSteps, ...eventSteps };

/** Adds what happened to `met`. What it throws names the last steps. */
export async function live(
  seed: string,
  met: Map<string, number>,
  kind: KindOfLife = 'usual',
  ending: 'is cleared' | 'is damaged' = 'is cleared',
): Promise<void> {
  const random = new SeededRandom(seed);
  const life = new Life(random, profileOf(random, kind), met);
  const { fillsSegments } = life.profile;
  life.onImage = (floor) => checkImage(life, floor);
  const choices = weightedSteps(life.random);
  const taken: string[] = [];
  try {
    await life.open();
    if (fillsSegments) await fill(life, taken);
    const count = fillsSegments ? STEPS / 3 : ending === 'is damaged' ? STEPS / 2 : STEPS;
    let earlier: DirectoryImage | undefined;
    while (taken.length < count) {
      if (ending === 'is damaged' && taken.length > 0.8 * count) earlier ??= imageOf(life.machine.disk);
      const name = life.random.pick(choices);
      taken.push(name);
      await steps[name]!(life);
      await afterStep(life, taken);
    }
    await awaitPending(life);
    await afterStep(life, taken);
    await (earlier === undefined ? checkWayOut(life, taken) : damageCopies(life, earlier));
  } catch (error) {
    const context = `step ${taken.length} of ${JSON.stringify(life.profile)}, after ${taken.slice(-12).join(', ')}`;
    throw new Error(`${String(error)}; in ${context}`, { cause: error });
  } finally {
    life.discard();
  }
}

async function fill(life: Life, taken: string[]): Promise<void> {
  life.crashIn(Infinity);
  await afterStep(life, taken);
  life.crashIn(Infinity);
  await fillSegments(life);
  await afterStep(life, taken);
}

function clearMost(life: Life): void {
  for (const prefix of ['job', 'session', 'ho', 'account:2', 'account:3', 'account:4', 'account:5'])
    clear(life, prefix);
}

/** Whatever limit the store is at: once most keys are deleted it shrinks, and takes new ones, all by itself. */
async function checkWayOut(life: Life, taken: string[]): Promise<void> {
  life.machine.disk.capacity = Infinity;
  for (const step of [async () => clearMost(life), () => rest(life)]) {
    life.crashIn(Infinity);
    taken.push('(the way out)');
    await step();
    await afterStep(life, taken);
  }
  const refusal = await write(life, [['new', newEntry(life)]]);
  if (refusal !== undefined && !life.mayBePoisoned)
    throw new Error(`expected a new key to fit, got ${refusal}`);
}

/** Each life leaves some steps out and favours others, which reaches states that an even mix never does. */
function weightedSteps(random: SeededRandom): string[] {
  const weighted = (names: string[], weights: number[]): string[] =>
    names.flatMap((name) => Array.from({ length: random.pick(weights) }, () => name));
  return [
    'some turns of the event loop',
    ...weighted(Object.keys(writeSteps), [0, 2, 4, 12]),
    ...weighted(Object.keys(eventSteps), [0, 1, 1, 3]),
  ];
}

async function afterStep(life: Life, taken: string[]): Promise<void> {
  if (!life.hasCrashed && life.engine.stats().readOnlyReason === 'poisoned') {
    checkHealth(life);
    await life.close();
  }
  const isOpenedAgain = life.hasCrashed;
  if (isOpenedAgain) {
    taken.push('(recovery)');
    await life.open();
  }
  life.followRollbacks();
  checkHealth(life);
  checkContents(life, isOpenedAgain || life.random.chance(0.05));
  checkLogBound(life);
  life.stepsWithoutRange -= 1;
  if (!life.hasCrashed) life.ledger.trim();
}
