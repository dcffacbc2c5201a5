/** No thread keeps the disk space of a segment that compaction has removed. */
import { readdirSync, readlinkSync } from 'node:fs';

import { has } from '@htkv/development/platform';
import { until } from '@htkv/development/real-time';
import { resultOfSync } from '@htkv/development/results';
import { expect, onTestFinished, test } from 'vitest';

import { SharedEngine } from './shared-engine.ts';

const KEYS = 1500;

function removedButOpen({ directory }: SharedEngine): string[] {
  return readdirSync('/proc/self/fd')
    .map((descriptor) => resultOfSync(() => readlinkSync(`/proc/self/fd/${descriptor}`)))
    .filter((path) => path.startsWith(directory) && /segment-.*deleted/.test(path));
}

async function filled(): Promise<SharedEngine> {
  const shared = await SharedEngine.start(1, { maxSegmentSize: 2 ** 18 });
  onTestFinished(() => shared.end());
  for (let key = 0; key < KEYS; key += 1) shared.engine.putSync(`${key}`, `${key}`.padEnd(2000));
  await shared.engine.flush();
  return shared;
}

test.runIf(has('linux'))('a worker that has read from disk and then blocks', async () => {
  const shared = await filled();
  const flag = new Int32Array(new SharedArrayBuffer(4));
  const result = shared.threads[0]!.run(
    (attached, { keys, word }) => {
      const isRight = (): boolean =>
        Array.from({ length: keys }).every((_, key) => Number(attached.getString(`${key}`)) === key);
      const before = [isRight(), attached.stats().coldReads > 0];
      Atomics.store(word, 0, 1);
      Atomics.wait(word, 0, 1);
      return [...before, isRight()];
    },
    { keys: KEYS, word: flag },
  );
  await until(() => Atomics.load(flag, 0) === 1);
  expect((await shared.engine.runCompactionNow({ whole: true })).segmentsRemoved).toBeGreaterThan(5);
  await until(() => removedButOpen(shared).length === 0);
  Atomics.store(flag, 0, 2);
  Atomics.notify(flag, 0);
  expect(await result).toEqual([true, true, true]);
});

test.runIf(has('linux'))('idle threads that have written, whichever of them compacts', async () => {
  const shared = await filled();
  const compactions = [
    () => shared.threads[0]!.run((attached) => attached.runCompactionNow({ whole: true }), undefined),
    () => shared.engine.runCompactionNow({ whole: true }),
  ];
  for (const compact of compactions) {
    expect((await compact()).segmentsRemoved).toBeGreaterThan(5);
    await until(() => removedButOpen(shared).length === 0);
  }
});
