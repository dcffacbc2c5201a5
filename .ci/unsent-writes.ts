/** Checks that a runtime's `fetch` lets the client tell a write that was not sent from one that was. Its errors differ in each. */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

/** The second write reuses a connection, and the server ends after reading it. The third finds the port closed. */
const PROGRAM = `import { HttpStore } from 'hightower-kv/client';
const address = process.argv[2];
const put = (scheme, timeoutMs) =>
  new HttpStore(scheme + address, { timeoutMs }).put('k', 'v').catch((error) => console.log(error.code));
await put('https://', 60_000);
await (await fetch('http://' + address)).text();
await put('http://', 2000);
await put('http://', 2000);
`;
const EXPECTED = 'CLIENT_UNREACHABLE\nCLIENT_COMMIT_UNKNOWN\nCLIENT_UNREACHABLE\n';

/** `run` starts a program of `project` in that runtime, and resolves with its output. */
export async function checkUnsentWrites(
  runtime: string,
  project: string,
  run: (words: readonly string[]) => Promise<string>,
): Promise<void> {
  const file = join(project, 'unsent.mjs');
  writeFileSync(file, PROGRAM);
  const server = createServer((request, response) => {
    if (request.method === 'GET') response.end();
    else request.resume().on('end', () => server.close().closeAllConnections());
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const said = await run([file, `127.0.0.1:${(server.address() as AddressInfo).port}`]);
  if (said !== EXPECTED)
    throw new Error(`expected the writes of ${runtime} to report\n${EXPECTED}got\n${said}`);
  console.log(`${runtime}: unsent writes are reported as such`);
}
