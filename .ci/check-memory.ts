/**
 * Gate: under a real memory limit, programs on the built `open` get right results, and none is killed. Names of cases as
 * arguments run just those, and `--documents N` makes the case `indexes` smaller. `--limit N` gives
 * the cases that free a full store N MiB. Skipped if it cannot have a memory cgroup.
 */
import { spawn } from 'node:child_process';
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
/** Each way out of a full store, for each caller; see `memory-freeing.ts`. A server needs more memory for its code. */
const FREEING_MEBIBYTES = { owner: 128, guest: 128, client: 192 } as const;
const FREEING = Object.fromEntries(
  ['clear', 'documents', 'queue', 'namespace'].flatMap((way) =>
    (['owner', 'guest', 'client'] as const).map((caller) => [`${way}-${caller}`, [way, caller] as const]),
  ),
);
const NAMES = [...Object.keys(CASES), ...Object.keys(FREEING)];
const PACKAGES = new URL('../packages/', import.meta.url).href;
const ENTRY = `${PACKAGES}open/dist/index.js`;
const SAMPLE_MS = 20;
const TMPFS = 0x01021994;

const { values, positionals } = parseArgs({
  options: { documents: { type: 'string', default: '700000' }, limit: { type: 'string' } },
  allowPositionals: true,
});
const unknown = positionals.filter((name) => !NAMES.includes(name));
if (unknown.length > 0)
  throw new RangeError(`the cases are ${NAMES.join(', ')}, received ${unknown.join(', ')}`);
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
    const [program, freeing] = ['memory-program', 'memory-freeing'].map((name) => {
      // Stripping types in the child would take some of its memory.
      const source = readFileSync(new URL(`${name}.ts`, import.meta.url), 'utf8');
      writeFileSync(join(folder, `${name}.mjs`), stripTypeScriptTypes(source));
      return join(folder, `${name}.mjs`);
    }) as [string, string];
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
    for (const [name, [way, caller]] of Object.entries(FREEING)) {
      if (positionals.length > 0 && !positionals.includes(name)) continue;
      const directory = join(folder, name);
      const commandOf = (role: string): string[] => [freeing, PACKAGES, role, way, caller, directory];
      const outside = caller === 'owner' ? undefined : commandOf('caller');
      const limitMebibytes = Number(values.limit ?? FREEING_MEBIBYTES[caller]);
      const isPassed =
        !interruption.signal.aborted && (await runStep(name, limitMebibytes, commandOf('owner'), outside));
      hasPassed &&= isPassed;
      rmSync(directory, { recursive: true, force: true });
    }
    return hasPassed;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * The peak is sampled from outside, so it is also known for a child that is busy or killed. The command `outside` runs beside it
 * without a limit, and ends it through a file.
 */
async function runStep(
  step: string,
  limitMebibytes: number,
  command: readonly string[],
  outside?: readonly string[],
): Promise<boolean> {
  using group = new MemoryGroup(limitMebibytes * MEBIBYTE);
  const child = group.spawn([process.execPath, '--conditions=built', ...command]);
  const other = outside && spawn(process.execPath, ['--conditions=built', ...outside], { stdio: 'inherit' });
  const otherEnded = other && once(other, 'exit');
  const stop = (): void => void child.kill('SIGTERM');
  interruption.signal.addEventListener('abort', stop);
  let peakBytes = 0;
  const sampling = setInterval(() => (peakBytes = Math.max(peakBytes, group.unreclaimableBytes)), SAMPLE_MS);
  try {
    const [code, signal] = (await once(child, 'exit')) as [number | null, string | null];
    if (code !== 0) other?.kill('SIGTERM');
    const isPassed = (otherEnded === undefined || (await otherEnded)[0] === 0) && code === 0;
    const verdict = isPassed ? 'passed' : signal === null ? 'FAILED' : `KILLED by ${signal}`;
    const peak = Math.round(peakBytes / MEBIBYTE);
    console.log(
      `${step}: ${verdict}, with a peak of ${peak} of ${limitMebibytes} MiB of unreclaimable memory`,
    );
    return isPassed;
  } finally {
    clearInterval(sampling);
    interruption.signal.removeEventListener('abort', stop);
  }
}
