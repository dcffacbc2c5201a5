/** Proves in Chromium that the console shows the lag of a continuous backup, and that it fails. */
import { continuousBackup } from '@htkv/backup';
import { SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { launchBrowser, openConsole } from './browser.ts';

test('the statistics have the lag, the last success and the failure', async () => {
  await using browser = await launchBrowser();
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 20 });
  const objects = new MemoryObjects();
  await using backup = await continuousBackup(store, { to: objects, onFailure: () => undefined });
  await backup.flush();
  await using server = await serveStore({ port: 0, logLevel: 'silent', store, backup });
  const page = await openConsole(browser, server.url);
  await page.getByRole('link', { name: 'Statistics' }).click();
  await page.getByRole('figure', { name: 'Backup lag' }).getByText('0 s').waitFor();
  const state = page.getByRole('status', { name: 'Continuous backup' });
  expect(await state.innerText()).toMatch(
    /^Continuous backup\. Last successful attempt: \d.*Failed attempts: 0\.$/,
  );
  objects.fault = 'busy';
  await store.put('key', 'value');
  await state.getByText('The continuous backup is failing with TIERING_UNAVAILABLE').waitFor();
  objects.fault = undefined;
});

test('a first backup has a bar until it is uploaded', async () => {
  await using browser = await launchBrowser();
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 20 });
  await store.put('key', 'value');
  const objects = new MemoryObjects();
  const [put, upload] = [objects.put.bind(objects), Promise.withResolvers<void>()];
  objects.put = (...given) => upload.promise.then(() => put(...given));
  await using backup = await continuousBackup(store, { to: objects, onFailure: () => undefined });
  await using server = await serveStore({ port: 0, logLevel: 'silent', store, backup });
  const page = await openConsole(browser, server.url);
  await page.getByRole('link', { name: 'Statistics' }).click();
  const bar = page.getByRole('progressbar', { name: 'Uploading the first backup' });
  await bar.waitFor();
  upload.resolve();
  await bar.waitFor({ state: 'detached' });
});
