/** Proves in Chromium that the console shows damage, and names a namespace again. */
import { globSync, truncateSync } from 'node:fs';
import { join } from 'node:path';

import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { serveStore } from '@htkv/server';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { launchBrowser, openConsole } from './browser.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser?.close());

test('the header leads to the findings, and an unnamed namespace gets a name', async () => {
  const dataDir = freshDirectory();
  await using store = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 20 });
  await store.system('namespaces').put('data/id/<b>key', new Uint8Array(2 ** 20));
  truncateSync(globSync(join(dataDir, 'value-*'))[0]!, 1000);
  await store.verify();
  await using namespaces = await StorageManager.open({ store });
  await using server = await serveStore({ port: 0, logLevel: 'silent', store, namespaces });
  const page = await openConsole(browser, server.url);
  await page.getByRole('link', { name: 'The store is damaged' }).click();
  await page.getByRole('row', { name: /value-\d+ 0 1 verify/ }).waitFor();
  await page.getByRole('link', { name: 'Namespaces' }).click();
  await page.getByText('Its first keys are: <b>key').waitFor();
  await page.getByLabel('New name').fill('shop');
  await page.getByRole('button', { name: 'Assign name' }).click();
  await page.getByRole('row', { name: /^shop 1/ }).waitFor();
  expect(namespaces.listNamespaces()).toEqual(['shop']);
});
