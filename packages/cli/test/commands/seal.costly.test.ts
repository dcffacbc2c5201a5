/** Proves that an application can use only one end of a move: not an unfinished target, and not a source that `--finish` has sealed. */
import { EventEmitter } from 'node:events';
import { join } from 'node:path';

import { run } from '@htkv/cli';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { HAS_POSTGRES, sharedPostgres } from '@htkv/development/postgres-server';
import { SingleNodeEngine } from '@htkv/engine';
import { open, type Database } from '@htkv/open';
import { describe, expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

type Kind = 'directory' | 'postgres';

const KINDS: readonly Kind[] = HAS_POSTGRES ? ['directory', 'postgres'] : ['directory'];
const [INCOMPLETE, SEALED] = [{ code: 'STORAGE_INCOMPLETE' }, { code: 'ENGINE_SEALED' }];

async function newPlace(kind: Kind): Promise<string> {
  return kind === 'directory' ? join(freshDirectory(), 'data') : (await sharedPostgres()).newStoreUrl();
}

async function withDb<Result>(
  place: string,
  use: (db: Database) => Promise<Result>,
  options = {},
): Promise<Result> {
  await using db = await open(place, options);
  return await use(db);
}

const write = (place: string, key = 'later'): Promise<unknown> => withDb(place, (db) => db.put(key, 1));
const keysOf = (place: string): Promise<unknown> =>
  withDb(place, (db) => db.keys().toArray(), { readOnly: true });

async function succeed(...words: string[]): Promise<string> {
  const { code, stdout, stderr } = await runCommand(words);
  expect(code, stderr).toBe(0);
  return stdout;
}

describe.for(KINDS)('with a %s', (kind) => {
  async function places(): Promise<[from: string, to: string]> {
    const from = await newPlace(kind);
    await write(from, 'early');
    return [from, await newPlace(kind)];
  }

  test('a target opens only once it is finished, and a plain copy seals nothing', async () => {
    const [from, to] = await places();
    await succeed('copy', '--follow', '--once', from, to);
    for (const attempt of [write, keysOf]) await expect(attempt(to)).rejects.toMatchObject(INCOMPLETE);
    for (const words of [
      ['export', '-d', to],
      ['copy', to, await newPlace(kind)],
    ])
      expect((await runCommand(words)).stderr).toContain('copy --finish');
    await write(from);
    await succeed('copy', from, to);
    expect(await keysOf(to)).toEqual(['early', 'later']);
    for (const place of [from, to]) await write(place, 'last');
  });

  test('an unfinished target is opened only on request', async () => {
    const [from, to] = await places();
    await succeed('copy', '--follow', '--once', from, to);
    expect(await runCommand(['unseal', to])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('--unfinished') as string,
    });
    await succeed('unseal', '--unfinished', to);
    expect(await keysOf(to)).toEqual(['early']);
  });

  test('a sealed source can be read and copied, and takes writes again after unseal', async () => {
    const [[from, to], other] = [await places(), await newPlace(kind)];
    for (let round = 0; round < 2; round += 1) await succeed('copy', '--finish', from, to);
    await expect(write(from)).rejects.toMatchObject({
      ...SEALED,
      message: expect.stringContaining(to.slice(-20)) as string,
    });
    await write(to);
    for (const target of [to, other])
      expect(await runCommand(['copy', '--finish', from, target])).toMatchObject({ code: 1 });
    await expect(write(from)).rejects.toMatchObject(SEALED);
    await succeed('copy', from, other);
    await write(other);
    expect(await keysOf(from)).toEqual(['early']);
    for (const wasSealed of [true, false])
      expect(JSON.parse(await succeed('unseal', '--json', from))).toEqual({ wasSealed });
    await write(from);
  });

  test.for(KINDS)('after unseal, fencing tokens are above those of a target that is a %s', async (other) => {
    const [[from], to] = [await places(), await newPlace(other)];
    const tokenOf = (place: string): Promise<number> =>
      withDb(place, async (db) => (await db.lock('report')).token);
    await succeed('copy', '--finish', from, to);
    await tokenOf(to);
    const last = await tokenOf(to);
    await succeed('unseal', from);
    expect(await tokenOf(from)).toBeGreaterThan(last);
  });

  test('the source is sealed while it is compared, and unsealed after a failure', async () => {
    // Keys for a directory are not checked first, so the first progress is that of the copy.
    const [[from], to] = [await places(), await newPlace('directory')];
    const signals = new EventEmitter();
    let attempt: Promise<unknown> | undefined;
    // A terminal gets progress, which the command waits for.
    const stderr = {
      isTTY: true,
      write: (_: Uint8Array, onWritten: () => void): boolean => {
        attempt ??= write(from)
          .catch((error: unknown) => error)
          .finally(() => signals.emit('SIGINT'));
        void Promise.resolve(attempt).then(() => onWritten());
        return true;
      },
      on: () => undefined,
      off: () => undefined,
    };
    const io = {
      env: {},
      stdin: [],
      stdout: stderr,
      stderr,
      on: signals.on.bind(signals),
      off: signals.off.bind(signals),
    };
    expect(await run(['copy', '--finish', from, to], io, '1.2.3')).toBe(130);
    expect(await attempt).toMatchObject(SEALED);
    await write(from);
    await expect(keysOf(to)).rejects.toMatchObject(INCOMPLETE);
  });
});

test('no restore or salvage of a directory has its seal', async () => {
  const [from, folder] = [await newPlace('directory'), freshDirectory()];
  const at = (name: string): string => join(folder, name);
  await write(from, 'early');
  await succeed('copy', '--finish', from, at('target'));
  await expect(SingleNodeEngine.open({ dataDir: from })).rejects.toMatchObject(SEALED);
  await succeed('backup', '-d', from, at('file'));
  await succeed('restore', at('file'), at('restored'));
  await succeed('salvage', from, at('saved'));
  for (const name of ['restored', 'saved']) await write(at(name));
});

test('a continuous backup does not replace an unfinished target', async () => {
  const [from, to, backup] = [await newPlace('directory'), await newPlace('directory'), freshDirectory()];
  await withDb(from, (db) => db.put('early', 1), { backup });
  await succeed('copy', '--follow', '--once', from, to);
  await expect(open(to, { backup })).rejects.toMatchObject(INCOMPLETE);
  await succeed('copy', '--finish', from, to);
  await expect(open(from, { backup })).rejects.toMatchObject(SEALED);
});

test.runIf(HAS_POSTGRES)('the target has every write that a running process got acknowledged', async () => {
  const [from, to] = [await newPlace('postgres'), await newPlace('directory')];
  await using db = await open(from);
  let acknowledged = await db.store.increment('count');
  const writing = (async () => {
    for (;;) acknowledged = await db.store.increment('count');
  })().catch((error: unknown) => error);
  await succeed('copy', '--finish', from, to);
  expect(await writing).toMatchObject(SEALED);
  expect(await succeed('get', '-d', to, 'count')).toBe(String(acknowledged));
});
