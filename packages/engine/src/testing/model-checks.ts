/** Random writes beside a map, which must agree after each of them. Every run makes the same ones. */
import { deepEqual } from 'node:assert/strict';

import type { SingleInput } from '@htkv/store';

import { contentOf, type StoreCheck } from './store-check.ts';

const STEPS = 150;

/** Numbers below `below`, by a linear congruential generator. */
function randomNumbers(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

export const modelChecks: Record<string, StoreCheck> = {
  async 'after any writes a store has what a map has'(store) {
    const random = randomNumbers(7);
    const model = new Map<string, string>();
    for (let step = 0; step < STEPS; step += 1) {
      const commands = Array.from({ length: 1 + random(4) }, () => commandOf(random, step));
      const existed = commands.map((command) => {
        const key = command.key as string;
        const wasThere = model.has(key);
        const isRefused = command.type === 'set' && command.ifAbsent === true && wasThere;
        if (command.type === 'delete') model.delete(key);
        else if (!isRefused) model.set(key, command.value as string);
        return wasThere;
      });
      deepEqual((await store.commit(commands, { atomic: 'perItem' })).existed, existed);
      if (step % 10 === 0) deepEqual(await contentOf(store), sorted(model));
    }
    deepEqual(await contentOf(store), sorted(model));
  },
};

function commandOf(random: (below: number) => number, step: number): SingleInput {
  const key = `key ${random(30)}`;
  if (random(3) === 0) return { type: 'delete', key };
  return { type: 'set', key, value: `value ${step}`, ifAbsent: random(4) === 0 };
}

function sorted(model: ReadonlyMap<string, string>): Record<string, string> {
  return Object.fromEntries([...model].toSorted(([left], [right]) => (left < right ? -1 : 1)));
}
