/** Counts what holds, says what does not, and gives each check folders of its own. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

const counts = { passed: 0, failed: 0 };
const root = mkdtempSync(join(tmpdir(), 'htkv-released-'));
process.on('exit', () => rmSync(root, { recursive: true, force: true }));

/** An empty folder, which is removed when the process ends. */
export const freshFolder = () => mkdtempSync(join(root, 'work-'));

function fail(name, error) {
  counts.failed += 1;
  console.log(`FAIL ${name}: ${error?.stack ?? error}`.split('\n').slice(0, 30).join('\n     '));
}

// Such as a package that does not load.
process.on('uncaughtException', (error) => {
  fail('outside of the checks', error);
  finish();
});

/** One promise: `body` throws or rejects if it is broken, or waits for what never comes. */
export async function holds(name, body) {
  const late = Promise.withResolvers();
  const timer = setTimeout(() => late.reject(new Error('no end after five minutes')), 300_000);
  try {
    await Promise.race([body(), late.promise]);
    counts.passed += 1;
    if (process.env.VERBOSE !== undefined) console.log(`ok   ${name}`);
  } catch (error) {
    fail(name, error);
  } finally {
    clearTimeout(timer);
  }
}

/** Ends the process, which a server or a thread that a broken promise has left behind would keep alive. */
export function finish() {
  const code = counts.failed > 0 || counts.passed === 0 ? 1 : 0;
  process.stdout.write(`${counts.passed} passed, ${counts.failed} failed\n`, () => process.exit(code));
}

/** Members may be added to an answer, at any depth; those of `expected` stay as they are. `Number` and the like stand for any of the type. */
export function includes(actual, expected, path = 'the answer') {
  if (typeof expected === 'function') assert.equal(actual?.constructor, expected, `expected ${path} to be a ${expected.name}, got ${JSON.stringify(actual)}`);
  else if (expected instanceof RegExp) assert.match(actual, expected, `expected ${path} to match ${expected}, got ${JSON.stringify(actual)}`);
  else if (typeof expected !== 'object' || expected === null) assert.equal(actual, expected, `expected ${path} to be ${expected}, got ${JSON.stringify(actual)}`);
  else {
    if (Array.isArray(expected)) includes(actual?.length, expected.length, `${path}.length`);
    for (const [member, value] of Object.entries(expected)) includes(actual?.[member], value, `${path}.${member}`);
  }
}

/** Waits for the result of background work that has no event. `holds` fails a check that waits for ever. */
export async function until(condition) {
  while (!(await condition())) await delay(10);
}

export const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'));

export const writeJson = (path, content) => writeFileSync(path, `${JSON.stringify(content, undefined, 1)}\n`);
