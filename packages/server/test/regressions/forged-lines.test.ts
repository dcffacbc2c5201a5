/** Proves that the text of a request, or of a foreign error, stays within its line of the server's output. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import { runServer, serveStore } from '@htkv/server';
import { expect, onTestFinished, test, vi } from 'vitest';

const FORGED = 'a\nwarning: b\u0085c\u2028d\u009Be\u202Ef';

test('the program prints a foreign error on one line', async () => {
  let said = '';
  const output = { write: (text: string) => (said += text) };
  await runServer(
    [`--${FORGED}`],
    { env: {}, stdout: output, stderr: output, once: () => undefined },
    '1.2.3',
  );
  expect(said).toMatch(/^error: [ -~]*a\\nwarning: b[ -~]*\n$/);
});

test('a line of the log is JSON without control characters, and keeps the text', async () => {
  const lines: string[] = [];
  const spy = vi.spyOn(process.stderr, 'write').mockImplementation((line) => lines.push(String(line)) > 0);
  onTestFinished(() => spy.mockRestore());
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 22 });
  await using server = await serveStore({ store, host: '127.0.0.1', port: 0, logLevel: 'error' });
  vi.spyOn(store, 'getEntry').mockImplementation(() => {
    throw new Error(FORGED);
  });
  await (await fetch(`${server.url}/kv/a`)).arrayBuffer();
  await until(() => lines.length > 0);
  expect(lines[0]).toMatch(/^[ -~]*\n$/);
  expect(JSON.stringify(JSON.parse(lines[0]!))).toContain(JSON.stringify(FORGED).slice(1, -1));
});
