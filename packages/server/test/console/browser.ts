/** The Chromium of this machine, and pages in it that fail their test if they report an error. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

import { chromium, type Browser, type Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';

const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];

export function launchBrowser(): Promise<Browser> {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  const onPath = NAMES.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
  const executablePath = process.env['HTKV_CHROMIUM'] ?? onPath;
  if (executablePath === undefined)
    throw new Error(`expected HTKV_CHROMIUM, or ${NAMES.join(', ')} on the path`);
  return chromium.launch({ executablePath });
}

/** The page may ask no other host than that of `url`. */
export async function openConsole(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ locale: 'en-GB' });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (line) => line.text().includes('Content Security Policy') && errors.push(line.text()));
  page.on('request', (request) => new URL(request.url()).origin === url || errors.push(request.url()));
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  await page.goto(`${url}/console`);
  return page;
}
