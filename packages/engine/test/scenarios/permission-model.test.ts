/**
 * Proves that under Node's permission model, with the two permissions for files, an engine takes writes, or says why it does not
 * and touches nothing: some versions of Node forbid to sync files. Threads are not allowed there, and not missed.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, test } from 'vitest';

const program = `
  const { openSync, fsyncSync } = await import('node:fs');
  const [dataDir, engine] = process.argv.slice(1);
  let canSync = true;
  try { fsyncSync(openSync('.', 'r')); } catch { canSync = false; }
  const { SingleNodeEngine } = await import(engine);
  const outcome = await SingleNodeEngine.open({ dataDir }).then(
    async (opened) => {
      for (let index = 0; index < 9; index += 1) await Promise.all(['a', 'b'].map((key) => opened.put(key + index, 'value')));
      const { state } = opened.stats().commitThread;
      await opened.close();
      return state;
    },
    ({ code }) => code,
  );
  console.log(canSync, outcome);
`;

test('with permission for files it opens for writing, or names the reason', () => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-permission-'));
  try {
    const flag = process.allowedNodeEnvironmentFlags.has('--permission')
      ? '--permission'
      : '--experimental-permission';
    const store = join(directory, 'store');
    const options = [
      flag,
      '--allow-fs-read=*',
      '--allow-fs-write=*',
      '--input-type=module',
      '--eval',
      program,
    ];
    const engine = import.meta.resolve('@htkv/engine');
    const { stdout, stderr } = spawnSync(process.execPath, [...options, store, engine], { encoding: 'utf8' });
    const said = stdout.trim();
    expect(['true failed', 'false STORAGE_NOT_PERMITTED'], stderr).toContain(said);
    expect(existsSync(store)).toBe(said === 'true failed');
  } finally {
    rmSync(directory, { recursive: true });
  }
});
