/** Proves that the texts of a running Redis are imported with their expiry times, and that other values are counted. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { systemTime } from '@htkv/development/real-time';
import { expect, onTestFinished, test } from 'vitest';

import { RAW_KEYS, runCommand } from '../captured-io.ts';

const text = (value: string): string => `$${value.length}\r\n${value}\r\n`;
const array = (...items: string[]): string => `*${items.length}\r\n${items.join('')}`;

/** The replies of a server with a plain string, an expiring one and a hash, in two pages of keys. */
const ANSWERS: Readonly<Record<string, string>> = {
  'SCAN 0': array(text('7'), array(text('a'), text('h'))),
  'SCAN 7': array(text('0'), array(text('b'))),
  'MGET a h': array(text('1'), '$-1\r\n'),
  'MGET b': array(text('zwei')),
  'PTTL a': ':-1\r\n',
  'PTTL b': ':600000\r\n',
  'INFO keyspace': text('# Keyspace\r\ndb0:keys=3,expires=1\r\ndb4:keys=1,expires=0\r\n'),
  'TYPE h': '+hash\r\n',
};

test('the texts of a server are imported, page by page', async () => {
  const server = createServer((socket) => {
    socket.on('data', (data) => {
      for (const command of data
        .toString()
        .split(/^\*\d+\r\n/m)
        .slice(1)) {
        const line = command
          .split('\r\n')
          .filter((_, index) => index % 2 === 1)
          .join(' ');
        const known = Object.keys(ANSWERS).find((start) => line.startsWith(start));
        const other = line.startsWith('HELLO') ? array(text('proto'), ':2\r\n') : '+OK\r\n';
        socket.write(known === undefined ? other : ANSWERS[known]!);
      }
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const dataDir = join(freshDirectory(), 'store');
  const before = systemTime();
  for (const [database, stderr] of [
    ['', /other databases.*--allow-loss/],
    ['/0', /is a hash.*--allow-loss/],
  ] as const) {
    const refused = await runCommand(['import', '-d', dataDir, `redis://127.0.0.1:${port}${database}`]);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringMatching(stderr) as string });
  }
  expect(
    await runCommand(['import', '-d', dataDir, '--allow-loss', `redis://127.0.0.1:${port}`]),
  ).toMatchObject({
    code: 0,
    stderr: `2 entries imported\n1 database of the server skipped; import each with redis://HOST:PORT/NUMBER\n1 key skipped because the value is a hash\n${RAW_KEYS}`,
  });
  expect((await runCommand(['list', '-d', dataDir])).stdout).toBe('a\t1\nb\tzwei\n');
  const { expiresAt } = JSON.parse((await runCommand(['get', '-d', dataDir, '--json', 'b'])).stdout) as {
    readonly expiresAt: number;
  };
  expect(expiresAt).toBeGreaterThanOrEqual(before + 600_000);
  expect(expiresAt).toBeLessThanOrEqual(systemTime() + 600_000);
});
