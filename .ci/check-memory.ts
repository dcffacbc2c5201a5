/**
 * Gate: under a real memory limit, programs on the built `open` get right results, and none is killed. Names of cases as
 * arguments run just those, and `--documents N` makes the case `indexes` smaller. Skipped if it cannot have a memory cgroup.
 */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

import { MemoryGroup } from './memory-group.ts';

const MEBIBYTE = 1024 * 1024;
/** Each step of `memory-program.ts` is a process of its own, with a limit in mebibytes. The steps of a case share a directory. */
const CASES = {
  stores: [['stores', 512]],
  indexes: [
    ['load', 256],
    ['rebuild', 256],
    ['restart', 256],
    ['finish', 384],
  ],
  keys: [
    ['fill', 256],
    ['reopen', 256],
  ],
} as const;
const ENTRY = new URL('../packages/open/dist/index.js', import.meta.url).href;
const SAMPLE_MS = 20;
const TMPFS = 0x01021994;

const { values, positionals } = parseArgs({
  options: { documents: { type: 'string', default: '700000' } },
  allowPositionals: true,
});
const unknown = positionals.filter((name) => !Object.hasOwn(CASES, name));
if (unknown.length > 0)
  throw new RangeError(`the cases are ${Object.keys(CASES).join(', ')}, received ${unknown.join(', ')}`);
if (!/^[1-9]\d*000$/.test(values.documents))
  throw new RangeError(`--documents must be a multiple of 1000, received ${values.documents}`);

// A signal must not end this process before it has removed the group.
const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort());

const problem = await findProblem();
if (problem !== undefined) console.log(`skipped: ${problem}`);
else if (!(await runCases())) process.exitCode = 1;

async function findProblem(): Promise<string | undefined> {
  try {
    using group = new MemoryGroup(256 * MEBIBYTE);
    const [code] = (await once(group.spawn(['true']), 'exit')) as [number | null];
    if (code !== 0) return 'a process cannot join a memory cgroup';
  } catch (error) {
    return `cannot create a memory cgroup: ${(error as Error).message}`;
  }
  return statfsSync(tmpdir()).type === TMPFS
    ? `the files in ${tmpdir()} would count as memory; set TMPDIR to a folder on a disk`
    : undefined;
}

/** Goes on with the next case after a failure. */
async function runCases(): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), 'htkv-memory-'));
  try {
    // Stripping types in the child would take some of its memory.
    const program = join(folder, 'program.mjs');
    const source = readFileSync(new URL('memory-program.ts', import.meta.url), 'utf8');
    writeFileSync(program, stripTypeScriptTypes(source));
    let hasPassed = true;
    for (const [name, steps] of Object.entries(CASES)) {
      if (positionals.length > 0 && !positionals.includes(name)) continue;
      for (const [step, limitMebibytes] of steps) {
        const command = [program, ENTRY, step, join(folder, name), values.documents];
        if (!interruption.signal.aborted && (await runStep(step, limitMebibytes, command))) continue;
        hasPassed = false;
        break;
      }
      rmSync(join(folder, name), { recursive: true, force: true });
    }
    return hasPassed;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The peak is sampled from outside, so it is also known for a child that is busy or killed. */
async function runStep(step: string, limitMebibytes: number, command: readonly string[]): Promise<boolean> {
  using group = new MemoryGroup(limitMebibytes * MEBIBYTE);
  const child = group.spawn([process.execPath, '--conditions=built', ...command]);
  const stop = (): void => void child.kill('SIGTERM');
  interruption.signal.addEventListener('abort', stop);
  let peakBytes = 0;
  const sampling = setInterval(() => (peakBytes = Math.max(peakBytes, group.unreclaimableBytes)), SAMPLE_MS);
  try {
    const [code, signal] = (await once(child, 'exit')) as [number | null, string | null];
    const verdict = code === 0 ? 'passed' : signal === null ? 'FAILED' : `KILLED by ${signal}`;
    const peak = Math.round(peakBytes / MEBIBYTE);
    console.log(
      `${step}: ${verdict}, with a peak of ${peak} of ${limitMebibytes} MiB of unreclaimable memory`,
    );
    return code === 0;
  } finally {
    clearInterval(sampling);
    interruption.signal.removeEventListener('abort', stop);
  }
}
