/**
 * A memory cgroup of version 1 or 2 for one child process. It is made below the group that this process is in, so all limits
 * of that still apply. No other group is changed.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const VERSIONS = [
  {
    line: /^\d+:(?:.*,)?memory(?:,.*)?:(.*)$/m,
    root: '/sys/fs/cgroup/memory',
    limit: 'memory.limit_in_bytes',
    /** The file and its value that allow no swapping. */
    swap: (bytes: number) => ['memory.memsw.limit_in_bytes', bytes] as const,
    unreclaimable: /^total_(?:rss|shmem) (\d+)/gm,
  },
  {
    line: /^0::(.*)$/m,
    root: '/sys/fs/cgroup',
    limit: 'memory.max',
    swap: () => ['memory.swap.max', 0] as const,
    unreclaimable: /^(?:anon|shmem) (\d+)/gm,
  },
] as const;

type Version = (typeof VERSIONS)[number];

export class MemoryGroup implements Disposable {
  readonly #path: string;
  readonly #version: Version;

  /** Throws if the system refuses, and then leaves nothing behind. */
  constructor(limitBytes: number) {
    const [parent, version] = ownGroup();
    this.#path = join(parent, `htkv-gate-${process.pid}`);
    this.#version = version;
    mkdirSync(this.#path);
    try {
      if (!this.#has(version.limit)) throw new Error(`${parent} does not delegate the memory controller`);
      this.#set(version.limit, limitBytes);
      const [name, value] = version.swap(limitBytes);
      if (this.#has(name)) this.#set(name, value);
    } catch (error) {
      rmdirSync(this.#path);
      throw error;
    }
  }

  /** Anonymous and shared memory. The system can evict cached files instead of killing a process. */
  get unreclaimableBytes(): number {
    const figures = readFileSync(join(this.#path, 'memory.stat'), 'utf8');
    return Array.from(figures.matchAll(this.#version.unreclaimable)).reduce(
      (sum, [, bytes]) => sum + Number(bytes),
      0,
    );
  }

  /** The child joins the group before the command starts, because V8 sizes its heap by the limit. */
  spawn(command: readonly string[]): ChildProcess {
    const script = 'echo $$ > "$0/cgroup.procs" && exec "$@"';
    return spawn('sh', ['-c', script, this.#path, ...command], { stdio: ['ignore', 'inherit', 'inherit'] });
  }

  /** Its children must have ended. */
  [Symbol.dispose](): void {
    rmdirSync(this.#path);
  }

  #has(name: string): boolean {
    return existsSync(join(this.#path, name));
  }

  #set(name: string, value: number): void {
    writeFileSync(join(this.#path, name), String(value), { flag: 'r+' });
  }
}

function ownGroup(): [path: string, version: Version] {
  if (process.platform !== 'linux') throw new Error('only Linux has them');
  const groups = readFileSync('/proc/self/cgroup', 'utf8');
  const version = VERSIONS.find(({ line }) => line.test(groups));
  if (version === undefined) throw new Error('the system has no memory controller');
  // A container may see its own group as the root.
  const path = [join(version.root, version.line.exec(groups)![1]!), version.root].find(hasThisProcess);
  if (path === undefined) throw new Error(`the group of this process is not below ${version.root}`);
  return [path, version];
}

function hasThisProcess(group: string): boolean {
  const path = join(group, 'cgroup.procs');
  return existsSync(path) && readFileSync(path, 'utf8').split('\n').includes(String(process.pid));
}
