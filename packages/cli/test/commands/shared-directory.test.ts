/** Proves that commands write to a directory that processes share, and that `watch` reports expiry. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { openShared } from '@htkv/shared-store';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

test('put, import and delete go through the owner', async () => {
  const dataDir = freshDirectory();
  await using store = await openShared({ dataDir, timeoutMs: 0 });
  expect(await runCommand(['put', '-d', dataDir, 'a', '1'])).toMatchObject({ code: 0 });
  const stdin = ['{"key":"b","value":"2"}\n{"key":"c","value":"3"}\n'];
  expect(await runCommand(['import', '-d', dataDir, '-'], { stdin })).toMatchObject({ code: 0 });
  expect(await runCommand(['delete', '-d', dataDir, 'b'])).toMatchObject({ code: 0 });
  expect(await store.hasMany(['a', 'b', 'c'])).toEqual([true, false, true]);
});

test('watch --expiry prints an entry that has expired, before its next write, and none that was replaced in time', async () => {
  const dataDir = freshDirectory();
  let now = 1000;
  await using engine = await SingleNodeEngine.open({ dataDir, clock: () => now });
  await engine.putMany(
    ['a', 'b', 'c'].map((key) => [key, '1']),
    { ttl: 10 },
  );
  await engine.put('a', '2');
  now += 10;
  await engine.put('b', '2');
  const { stdout } = await runCommand(['watch', '-d', dataDir, '--since', '0', '--once', '--expiry']);
  expect(stdout.split('\n').slice(3)).toEqual([
    '4\tset\ta\t2',
    '4\texpire\tb',
    '5\tset\tb\t2',
    '5\texpire\tc',
    '',
  ]);
});
