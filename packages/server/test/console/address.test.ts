/** Proves that the address of a server, opened in a browser, shows its console. */
import { expect, test } from 'vitest';

import { served } from '../served.ts';

test('the address leads to the console', async () => {
  await using server = await served();
  const page = await fetch(server.url);
  expect(page.url).toBe(`${server.url}/console`);
  expect(page.headers.get('content-type')).toContain('text/html');
});

test('every module that the program imports is served, by a path that a browser can resolve', async () => {
  await using server = await served();
  const names = new Set(['./program.js']);
  for (const name of names) {
    expect(name).toMatch(/^\.\//);
    const response = await fetch(`${server.url}/console/${name}`);
    const text = await response.text();
    expect([name, response.status, text.includes('module.exports')]).toEqual([name, 200, false]);
    for (const [, imported] of text.matchAll(/ from '([^']+)';$/gm)) names.add(imported!);
  }
  expect((await fetch(`${server.url}/console/absent.ts`)).status).toBe(404);
});
