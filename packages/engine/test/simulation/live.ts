/** Runs one life: steps that its seed chooses, and the checks after each. */
import { SeededRandom } from '@htkv/storage/testing';

import { checkContents, checkHealth, checkImage } from './checks.ts';
import { awaitPending, eventSteps } from './events.ts';
import { Life } from './life.ts';
import { writeSteps } from './writes.ts';

const STEPS = 120;
const steps = { ...writeSteps, ...eventSteps };

/** Adds what happened to `met`. What it throws names the last steps. */
export async function live(seed: string, met: Map<string, number>): Promise<void> {
  const life = new Life(new SeededRandom(seed), met);
  life.onImage = (floor) => checkImage(life, floor);
  const choices = weightedSteps(life.random);
  const taken: string[] = [];
  try {
    await life.open();
    while (taken.length < STEPS) {
      const name = life.random.pick(choices);
      taken.push(name);
      await steps[name]!(life);
      await afterStep(life, taken);
    }
    await awaitPending(life);
    await afterStep(life, taken);
  } catch (error) {
    const context = `step ${taken.length} of ${JSON.stringify(life.profile)}, after ${taken.slice(-12).join(', ')}`;
    throw new Error(`${String(error)}; in ${context}`, { cause: error });
  } finally {
    life.discard();
  }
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
  life.stepsWithoutRange -= 1;
  if (!life.hasCrashed) life.ledger.trim();
}
