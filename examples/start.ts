/** The demo: runs the README's program, kills it before it closes the store, and shows that its document and its job survived. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect, styleText } from 'node:util';

import { open } from 'hightower-kv';

const folder = mkdtempSync(join(tmpdir(), 'htkv-start-'));
const dataDir = join(folder, 'data');
const readme = readFileSync(join(import.meta.dirname, '../README.md'), 'utf8');
const program = /^```ts\s+([^]*?)^```/m.exec(readme)![1]!;

show("1. The README's program: a collection, a transaction and a job", program);
show('2. It runs, and is killed with SIGKILL before db.close()', runUntilKilled());

const db = await open(dataDir);
const users = await db.collection('users', { key: (user: { id: number }) => user.id });
const mails = db.queue<{ to: string }>('mails');
const { waiting } = await mails.counts();
assert.equal(waiting, 1);
show(
  '3. Another process opens the store',
  `user 1: ${inspect(await users.get(1))}`,
  `waiting jobs: ${waiting}`,
);

const sent = Promise.withResolvers<string>();
const worker = mails.work((mail) => sent.resolve(mail.to));
const recipient = await sent.promise;
await worker.close();
show('4. A worker runs the job', `mail to: ${recipient}`, `waiting jobs: ${(await mails.counts()).waiting}`);
await db.close();

const directory = /^[\w./:\\-]+$/.test(dataDir) ? dataDir : JSON.stringify(dataDir);
show(
  'Try next',
  `npx -y pnpm@12 htkvctl collection list --data-dir ${directory}`,
  `npx -y pnpm@12 htkvctl collection get --data-dir ${directory} users 1`,
  'npx -y pnpm@12 htkvctl --help',
  '',
  `The store is in ${dataDir}`,
  'The tutorial is docs/start.md, and more programs are listed in examples/README.md',
);

/** Returns the program's output. */
function runUntilKilled(): string {
  const text = program
    .replace("'hightower-kv'", () => JSON.stringify(import.meta.resolve('hightower-kv')))
    .replace('await db.close();', "process.kill(process.pid, 'SIGKILL');");
  writeFileSync(join(folder, 'app.mts'), text);
  const { signal, stdout, error } = spawnSync(process.execPath, ['app.mts'], {
    cwd: folder,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (error !== undefined) throw error;
  // Windows reports an exit code instead of a signal.
  if (process.platform !== 'win32') assert.equal(signal, 'SIGKILL');
  return stdout;
}

function show(heading: string, ...lines: string[]): void {
  const body = lines.join('\n').trimEnd();
  console.log(`${styleText('bold', heading)}\n${body.replaceAll(/^(?=.)/gm, '  ')}\n`);
}
