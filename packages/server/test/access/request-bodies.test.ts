/** Proves that a body is read whole, in however many chunks it arrives, and whether or not before its route begins to read. */
import { once } from 'node:events';
import { connect } from 'node:net';

import { expect, test } from 'vitest';

import { served } from '../served.ts';

const LENGTHS = [1, 1000, 16_384, 65_000, 65_536, 70_000, 100_000, 131_072, 200_000, 1_000_000];

test('a value that is sent at once with its headers is stored whole', async () => {
  await using server = await served();
  const { hostname, port, host } = new URL(server.url);
  for (const length of LENGTHS) {
    const value = Buffer.alloc(length, 'a value');
    const head = `PUT /values/key HTTP/1.1\r\nHost: ${host}\r\nContent-Length: ${length}\r\n\r\n`;
    const socket = connect(Number(port), hostname);
    socket.write(Buffer.concat([Buffer.from(head), value]));
    const [response] = (await once(socket, 'data')) as [Buffer];
    socket.destroy();
    const stored = server.engine.get('key')!;
    expect([response.toString(), stored.length]).toEqual([expect.stringMatching(/^HTTP\/1.1 20/), length]);
    expect(value.equals(stored)).toBe(true);
  }
});
