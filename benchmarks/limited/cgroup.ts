/** A memory cgroup of the benchmark's own. Its limit includes the file cache. No other cgroup is changed. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const LIMIT_MIB = 512;

/** Why no such cgroup can be used; undefined if one can. */
export function cgroupProblem(): string | undefined {
  try {
    runLimited(['true']);
    return undefined;
  } catch (error) {
    return `cannot create a memory cgroup (${(error as Error).message}); set BENCH_CGROUP to a cgroup that is delegated to you`;
  }
}

/** Runs a command in a new cgroup, and returns its output. */
export function runLimited(command: readonly string[]): string {
  const group = join(process.env['BENCH_CGROUP'] ?? ownCgroup(), `htkv-bench-${process.pid}`);
  const set = (name: string, value: number): void =>
    writeFileSync(join(group, name), `${value}`, { flag: 'r+' });
  const has = (name: string): boolean => existsSync(join(group, name));
  mkdirSync(group);
  try {
    set(has('memory.limit_in_bytes') ? 'memory.limit_in_bytes' : 'memory.max', LIMIT_MIB * 2 ** 20);
    for (const name of ['memory.swappiness', 'memory.swap.max'].filter(has)) set(name, 0);
    const script = 'echo $$ > "$0/cgroup.procs" && exec "$@"';
    return execFileSync('sh', ['-c', script, group, ...command], { encoding: 'utf8', stdio: 'pipe' });
  } finally {
    rmdirSync(group);
  }
}

function ownCgroup(): string {
  const lines = readFileSync('/proc/self/cgroup', 'utf8');
  const version1 = /^\d+:memory:(.*)$/m.exec(lines)?.[1];
  if (version1 !== undefined) return join('/sys/fs/cgroup/memory', version1);
  return join('/sys/fs/cgroup', /^0::(.*)$/m.exec(lines)?.[1] ?? '');
}
