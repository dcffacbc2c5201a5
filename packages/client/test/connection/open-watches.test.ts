/** A call that times out while watches are open names them, because they may hold all connections of `fetch`. */
import { HttpStore } from '@htkv/client';
import { expect, test } from 'vitest';

/** A `fetch` whose requests wait while `limit` responses are open. It sends nothing. */
function limitedTo(limit: number): typeof fetch {
  let open = 0;
  return (url, init) =>
    new Promise((resolve, reject) => {
      const signal = init!.signal!;
      signal.addEventListener('abort', () => reject(signal.reason as Error));
      if (open === limit || !(url as string).includes('/watch')) return;
      open += 1;
      const body = new ReadableStream<Uint8Array>({
        start(stream) {
          stream.enqueue(new TextEncoder().encode('id: 1\n\n'));
          signal.addEventListener('abort', () => stream.error(signal.reason));
        },
      });
      resolve(new Response(body, { headers: { 'content-type': 'text/event-stream' } }));
    });
}

const URL = 'http://127.0.0.1:8080/pool';
const NOTE = /2 open watches.*connections of fetch.*use fewer watches/;

test.for([2, 3])('with %i watches and two connections', async (count) => {
  const options = { fetch: limitedTo(2), timeoutMs: 20 };
  await using store = new HttpStore(URL, options);
  await using other = new HttpStore(`${URL}/ns/other`, options);
  await using elsewhere = new HttpStore('http://127.0.0.1:8081', options);
  const watches = Array.from({ length: count }, () => store.watch());
  await expect(store.put('key', 'value')).rejects.toMatchObject({
    code: count === 2 ? 'CLIENT_COMMIT_UNKNOWN' : 'CLIENT_UNREACHABLE',
    message: expect.stringMatching(NOTE) as string,
  });
  await expect(store.get('key')).rejects.toThrow(NOTE);
  await expect(other.count()).rejects.toThrow(NOTE);
  await expect(elsewhere.get('key')).rejects.toThrow(/; check the URL/);
  for (const watch of watches) await watch.return();
  await expect(other.get('key')).rejects.toThrow(/; check the URL/);
});
