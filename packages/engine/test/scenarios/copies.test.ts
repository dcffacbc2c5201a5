/**
 * Proves that a copy of an open store is a store of its own, that one of which only a part arrived is not taken for an
 * empty one, and that what a first opening that failed has left is no obstacle.
 */

import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resultOfSync } from '@htkv/development/results';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { SingleNodeEngine } from '@htkv/engine';

let parent: string;
let dataDir: string;
let copy: string;

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'htkv-copies-'));
  dataDir = join(parent, 'store');
  copy = join(parent, 'copy');
});

afterEach(() => {
  rmSync(parent, { recursive: true });
});

const codeOfOpening = (readOnly: boolean): unknown =>
  resultOfSync(() => SingleNodeEngine.openSync({ dataDir: copy, readOnly }));

test('a copy of an open store opens beside it, and both stay usable', async () => {
  const engine = await SingleNodeEngine.open({ dataDir });
  await engine.put('key', 'of both');
  cpSync(dataDir, copy, { recursive: true });
  const copied = await SingleNodeEngine.open({ dataDir: copy });
  await copied.put('key', 'of the copy');
  await engine.put('other', 'of the first');
  expect([engine.getString('key'), copied.getString('key')]).toEqual(['of both', 'of the copy']);
  expect(copied.has('other')).toBe(false);
  expect(resultOfSync(() => SingleNodeEngine.openSync({ dataDir }))).toBe('STORAGE_LOCKED');
  await Promise.all([engine.close(), copied.close()]);
});

test.each([[['BALLAST']], [['LOCK']], [['LOCK', '.htkv-lock']], [['BALLAST', 'LOCK', '.htkv-lock']]])(
  'a copy of which only %j arrived is refused, as often as it is opened',
  async (names) => {
    const engine = await SingleNodeEngine.open({ dataDir });
    await engine.put('key', 'value');
    mkdirSync(copy);
    // Not each runtime can lock a file, and makes one for it.
    const present = names.filter((name) => existsSync(join(dataDir, name)));
    for (const name of present) cpSync(join(dataDir, name), join(copy, name));
    await engine.close();
    expect(codeOfOpening(false)).toBe('STORAGE_CORRUPT');
    expect(codeOfOpening(false)).toBe('STORAGE_CORRUPT');
    expect(codeOfOpening(true)).not.toBeInstanceOf(SingleNodeEngine);
  },
);

test('what a first opening that failed has left is no obstacle', async () => {
  const engine = await SingleNodeEngine.open({ dataDir });
  const lock = readFileSync(join(dataDir, 'LOCK'));
  await engine.close();
  // As if it had ended between taking the lock and writing the first manifest.
  for (const name of readdirSync(dataDir)) if (name !== '.htkv-lock') rmSync(join(dataDir, name));
  writeFileSync(join(dataDir, 'LOCK'), lock);
  writeFileSync(join(dataDir, 'manifest-0000000000000001'), '');
  const again = await SingleNodeEngine.open({ dataDir });
  expect(again.size).toBe(0);
  await again.close();
});
