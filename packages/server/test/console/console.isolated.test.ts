/** Proves in a real browser that people can look at a store and change it, and that nothing in a store runs in the page. */
import chromium from '@sparticuz/chromium';
import { chromium as browsers, type Browser, type Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';

import { served, type Served } from '../served.ts';

/** The package has a browser for Linux. */
const hasBrowser = process.platform === 'linux' && process.arch === 'x64';
let browser: Browser;

beforeAll(async () => {
  if (!hasBrowser) return;
  const executablePath = await chromium.executablePath();
  // Its own arguments are for one page, and turn protections of browsers off. Root needs this one.
  browser = await browsers.launch({ executablePath, args: ['--no-sandbox'] });
});
afterAll(() => browser?.close());

/** Opens the console over a store with these entries. Fails if the page reports an error. */
async function opened(entries: Readonly<Record<string, string>>): Promise<Served & { readonly page: Page }> {
  const server = await served();
  await server.engine.putMany(Object.entries(entries));
  const page = await browser.newPage({ locale: 'en-GB' });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('dialog', (dialog) => errors.push(`dialog: ${dialog.message()}`));
  onTestFinished(async () => {
    await page.close();
    await server[Symbol.asyncDispose]();
    expect(errors).toEqual([]);
  });
  await page.goto(`${server.url}/console`);
  return { ...server, page };
}

test.runIf(hasBrowser)('a value is found by folders, changed, deleted, and back', async () => {
  const { engine, page } = await opened({ 'orders/2026/7': '{"total":1}', 'users:ada': 'Ada' });
  await page.getByRole('treeitem', { name: 'orders/' }).click();
  await page.getByRole('treeitem', { name: '2026/' }).click();
  await page.getByRole('treeitem', { name: '7', exact: true }).click();
  const value = page.getByLabel('Value');
  await expect.poll(() => value.inputValue()).toBe('{\n  "total": 1\n}');

  await value.fill('{\n  "total": 2\n}');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect.poll(() => engine.getString('orders/2026/7')).toBe('{"total":2}');

  await page.getByRole('button', { name: 'Delete' }).click();
  await expect.poll(() => engine.has('orders/2026/7')).toBe(false);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(() => engine.getString('orders/2026/7')).toBe('{"total":2}');
});

test.runIf(hasBrowser)('folders stay open, and a value keeps its type', async () => {
  const { engine, url, page } = await opened({ 'pages/x': '', 'long text': 'é'.repeat(600_000) });
  const headers = { 'content-type': 'text/markdown' };
  await fetch(`${url}/values/pages/start`, { method: 'PUT', body: '# One', headers });
  await page.getByRole('treeitem', { name: 'pages/' }).click();
  await page.getByRole('treeitem', { name: 'start' }).click();
  await page.getByLabel('Value').fill('# Two');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect.poll(() => engine.getString('pages/start')).toBe('# Two');
  expect((await fetch(`${url}/values/pages/start`)).headers.get('content-type')).toBe('text/markdown');
  await page.getByRole('treeitem', { name: 'x', exact: true }).waitFor();

  // A browser would be slow with all of it.
  await page.getByRole('treeitem', { name: 'long text' }).click();
  await page.getByText('This is its beginning.').waitFor();
  expect(await page.getByLabel('Value').inputValue()).toMatch(/^é{200000,300000}$/);
  expect(await page.getByRole('button', { name: 'Save' }).count()).toBe(0);
});

test.runIf(hasBrowser)('what someone else has written meanwhile is not replaced', async () => {
  const { engine, page } = await opened({ shared: 'one' });
  await page.getByRole('treeitem', { name: 'shared' }).click();
  await page.getByLabel('Value').fill('mine');
  await engine.put('shared', 'theirs');
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByText('the key has changed since it was shown').waitFor();
  expect(engine.getString('shared')).toBe('theirs');
});

test.runIf(hasBrowser)('keys and values are text, whatever they hold', async () => {
  const script = '<img src=x onerror=alert(1)>';
  const { page } = await opened({ [script]: `<script>alert(2)</script>${script}` });
  await page.getByRole('treeitem', { name: script }).click();
  await expect.poll(() => page.getByLabel('Value').inputValue()).toContain('<script>');
  expect(await page.locator('img, main script').count()).toBe(0);
});

test.runIf(hasBrowser)('changes appear as they happen, and the keyboard reaches every key', async () => {
  const { engine, page } = await opened({ a: '1', b: '2' });
  await page.getByRole('treeitem', { name: 'a' }).focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'b' }).waitFor();

  await page.getByRole('link', { name: 'Changes' }).click();
  await page.getByText('Waiting for changes').waitFor();
  await expect
    .poll(async () => {
      await engine.put('c', '3');
      return page.getByRole('cell', { name: 'c', exact: true }).count();
    })
    .toBeGreaterThan(0);
});

test.runIf(hasBrowser)('fits on a phone, and says why there are no users', async () => {
  const { page } = await opened({ [`a ${'long '.repeat(50)}key`]: '1' });
  await page.setViewportSize({ width: 390, height: 780 });
  await page.getByRole('treeitem', { name: 'long' }).click();
  await page.getByLabel('Value').waitFor();
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);

  await page.getByRole('link', { name: 'Users' }).click();
  await page.getByText('They need a master key').waitFor();
  expect(await page.getByRole('button').count()).toBe(0);
});

test.runIf(hasBrowser)('figures have plots, also in a browser whose system has no language', async () => {
  const { page } = await opened({});
  await page.addInitScript("Object.defineProperty(navigator, 'language', { value: 'en-US@posix' })");
  await page.reload();
  await page.locator('nav').getByText('Statistics').click();
  await page.locator('canvas').nth(3).waitFor();
});
