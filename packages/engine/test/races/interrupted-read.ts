/**
 * Runs a read once for each point at which another thread can overtake it, with that thread acting there. The answer
 * must be that of the state before the other thread has acted, or that of the state afterwards.
 *
 * A point is any call to the disk or access to shared memory without the writer lock. Loads of memory that the other
 * thread leaves unchanged are no points: acting before such a load is the same as acting after it.
 */
import { resultOfSync } from '@htkv/development/results';
import { copySparse } from '@htkv/development/sparse-copy';
import type { SingleNodeEngine } from '@htkv/engine';
import { Word } from '@htkv/storage/internal';
import { strict as assert } from 'node:assert';
import { inspect, isDeepStrictEqual } from 'node:util';

import type { Scene } from './read-actors.ts';
import type { ReadStage } from './read-stage.ts';
import { WatchedMemory } from './watched-memory.ts';

export interface Race {
  readonly stage: ReadStage;
  readonly key: string;
  /** Does what comes before the read, such as taking a snapshot, and returns the read. */
  readonly prepare: (engine: SingleNodeEngine, newThread: Scene['newThread']) => () => unknown;
  readonly act: (scene: Scene) => void;
}

type IsChanged = (buffer: ArrayBufferLike, start: number, end: number) => boolean;

/** Returns the answer before the other thread acts, and the number of points. */
export function interruptEverywhere(race: Race): { readonly answer: unknown; readonly points: number } {
  const before = resultOfSync(begin(race).read);
  const { scene, read } = begin(race);
  const first = race.stage.buffers.map((buffer, index) => kept(firstImages, index, buffer));
  race.act(scene);
  const last = race.stage.buffers.map((buffer, index) => kept(lastImages, index, buffer));
  const after = resultOfSync(read);
  const isChanged: IsChanged = (buffer, start, end) => {
    const index = race.stage.buffers.indexOf(buffer as ArrayBuffer);
    return index >= 0 && first[index]!.compare(last[index]!, start, end, start, end) !== 0;
  };
  let points = 0;
  while (interruptAt(race, points + 1, isChanged, [before, after])) points += 1;
  return { answer: before, points };
}

/** False if the read has ended before that point. */
function interruptAt(race: Race, point: number, isChanged: IsChanged, answers: readonly unknown[]): boolean {
  const { stage, key } = race;
  const threads = stage.reset();
  const scene: Scene = { key, newThread: () => threads.attach(stage.handle) };
  let left = Number.POSITIVE_INFINITY;
  let place: string | undefined;
  let failure: unknown;
  const reach = (): void => {
    if (left === Number.POSITIVE_INFINITY || left === 0 || shared.words[Word.lock] !== 0 || (left -= 1) > 0)
      return;
    place = new Error(`at point ${point}`).stack;
    try {
      race.act(scene);
    } catch (error) {
      // The read might catch it.
      failure = error;
    }
  };
  using memory: WatchedMemory = new WatchedMemory(
    ({ buffer, byteOffset, byteLength }) => isChanged(buffer, byteOffset, byteOffset + byteLength),
    (buffer, start, end, isStore) => {
      if (left > 0 && left < Number.POSITIVE_INFINITY && (isStore || isChanged(buffer, start, end))) reach();
    },
  );
  const { engine, machine } = memory.build(() => threads.attach(stage.handle, () => memory.elsewhere(reach)));
  const { shared, segments } = engine.parts.store.context;
  const read = race.prepare(engine, scene.newThread);
  left = point;
  const answer = memory.run(() => resultOfSync(read));
  if (failure !== undefined) throw new Error('the other thread has failed', { cause: failure });
  if (place === undefined) return false;
  const found = `found ${shown(answer)}, expected one of ${shown(answers)}`;
  assert.ok(
    answers.some((each) => isDeepStrictEqual(each, answer)),
    `${found}\n${place}`,
  );
  assert.deepEqual(resultOfSync(read), answers[1], `the next read is wrong\n${place}`);
  assert.deepEqual(machine.warnings, [], `intact data was reported as damaged\n${place}`);
  assert.ok(
    segments.list().every(({ path }) => resultOfSync(() => threads.disk.open(path, 'read')) !== 'ENOENT'),
    `the thread knows a segment that does not exist\n${place}`,
  );
  return true;
}

function begin({ stage, key, prepare }: Race): { readonly scene: Scene; readonly read: () => unknown } {
  const threads = stage.reset();
  const scene: Scene = { key, newThread: () => threads.attach(stage.handle) };
  return { scene, read: prepare(scene.newThread().engine, scene.newThread) };
}

/** Reused, since allocating them takes longer than a race. */
const firstImages: Buffer[] = [];
const lastImages: Buffer[] = [];

function kept(images: Buffer[], index: number, buffer: ArrayBuffer): Buffer {
  if (images[index]?.length !== buffer.byteLength) images[index] = Buffer.alloc(buffer.byteLength);
  copySparse(buffer, images[index].buffer);
  return images[index];
}

function shown(value: unknown): string {
  return inspect(value, { depth: 5, maxArrayLength: 8, maxStringLength: 60, breakLength: Infinity });
}
