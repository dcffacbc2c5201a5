/** Proves that the server does not serve a directory that is behind its backup. */
import { listBackups, restoreBackup } from '@htkv/backup';
import { SingleNodeEngine } from '@htkv/engine';
import { runServer } from '@htkv/server';
import { expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';

/** Starts the server, and stops it as soon as it serves. Resolves with its output. */
async function serve(variables: Record<string, string>): Promise<string> {
  let [said, stop] = ['', (): void => undefined];
  const write = (text: string): void => {
    said += text;
    if (text.includes('is served at')) stop();
  };
  const env = { HTTP_PORT: '0', LOG_LEVEL: 'silent', MEMORY_MAX_SIZE_MB: '8', ...variables };
  const once = (_signal: string, listener: () => void): void => void (stop = listener);
  await runServer([], { env, stdout: { write }, stderr: { write }, once }, '1.2.3');
  return said;
}

async function add(dataDir: string): Promise<number> {
  await using engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 22 });
  return await engine.increment('count');
}

test('it refuses a directory once another has written, also with BACKUP_RESTORE', async () => {
  const [BACKUP_URL, first, second] = [freshDirectory(), freshDirectory(), freshDirectory()];
  await add(first);
  await serve({ BACKUP_URL, DATA_DIR: first });
  await serve({ BACKUP_URL, DATA_DIR: second, BACKUP_RESTORE: 'true' });
  // The second server has only started, which is no write.
  expect(await serve({ BACKUP_URL, DATA_DIR: first })).toContain('is served at');
  await add(second);
  await serve({ BACKUP_URL, DATA_DIR: second });
  const said = await serve({ BACKUP_URL, DATA_DIR: first, BACKUP_RESTORE: 'true' });
  expect(said).toContain('(BACKUP_OUTDATED)');
  expect([said.includes('is served at'), await add(first)]).toEqual([false, 2]);
});

test('it keeps its writes if the latest state has gone back', async () => {
  const [BACKUP_URL, first, second] = [freshDirectory(), freshDirectory(), freshDirectory()];
  for (let start = 0; start < 2; start += 1) {
    await add(first);
    await serve({ BACKUP_URL, DATA_DIR: first });
  }
  const { ranges } = (await listBackups({ from: BACKUP_URL }))[0]!;
  await restoreBackup({ from: BACKUP_URL, at: ranges[0]!.from, dataDir: second });
  await serve({ BACKUP_URL, DATA_DIR: second });
  const said = await serve({ BACKUP_URL, DATA_DIR: first });
  expect(said).toMatch(/lacks writes.*backups take-over/);
  expect([said.includes('is served at'), await add(first)]).toEqual([false, 3]);
});
