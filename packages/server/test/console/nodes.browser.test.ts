/** Proves in Chromium that the console of a node shows the cluster, and lets only administrators remove a member. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { keyAt, servedPair, type ServedNode } from '../cluster/served-cluster.ts';
import { launchBrowser, openConsole } from './browser.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser?.close());

async function nodesTab(node: ServedNode, scope: string): Promise<Page> {
  const { token } = await keyAt(node, scope);
  const page = await openConsole(browser, node.url);
  await page.getByLabel('Token').fill(token);
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'Nodes' }).click();
  return page;
}

test('a node that stops is shown as absent, and is removed after a question', async () => {
  const { a, b } = await servedPair();
  const page = await nodesTab(a, 'admin');
  await page.getByRole('row', { name: /^b running [\d,]+ 0/ }).waitFor();
  await b.stop();
  const absent = page.getByRole('row', { name: /^b absent/ });
  await absent.waitFor();

  const ofReader = await nodesTab(a, 'read');
  await ofReader.getByRole('row', { name: /^b absent/ }).waitFor();
  expect(await ofReader.getByRole('button', { name: 'Remove' }).count()).toBe(0);

  await absent.getByRole('button', { name: 'Remove' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Remove' }).click();
  await absent.waitFor({ state: 'detached' });
  expect(a.cluster.members).toEqual(['a']);
});
