/** The machine of one node in a simulation: a disk in memory, and a process that can be killed or suspended. */
import type { ClusterEnvironment, ClusterOptions } from '@htkv/cluster';
import type { MemoryLog } from '@htkv/cluster/testing';
import { MemoryFileSystem, type SeededRandom } from '@htkv/storage/testing';

import type { VirtualTime } from './virtual-time.ts';

export const DATA_DIR = '/data';

type Connection = Awaited<ReturnType<MemoryLog['connect']>>;

/** One run of a node. Once it is dead, none of its timers fires, and it has no connection. */
class Process {
  isDead = false;
  /** What waits while it is suspended. */
  held: (() => void)[] | undefined;
  readonly connections: Connection[] = [];

  run(task: () => void): void {
    if (this.isDead) return;
    if (this.held === undefined) task();
    else this.held.push(task);
  }
}

export class SimulatedHost {
  disk = new MemoryFileSystem();
  /** By how much its own clock is wrong. */
  clockOffsetMs = 0;
  /** For how long its monotonic clock has stood still. */
  sleptMs = 0;
  readonly #time: VirtualTime;
  readonly #log: MemoryLog;
  readonly #random: SeededRandom;
  #process = new Process();

  constructor(time: VirtualTime, log: MemoryLog, random: SeededRandom) {
    this.#time = time;
    this.#log = log;
    this.#random = random;
  }

  get environment(): ClusterEnvironment {
    const [time, process, disk] = [this.#time, this.#process, this.disk];
    const later = (delayMs: number, task: () => void): (() => void) => {
      let isCancelled = false;
      const cancel = time.later(delayMs, () => process.run(() => void (isCancelled || task())));
      return () => {
        isCancelled = true;
        cancel();
      };
    };
    return {
      fileSystem: disk,
      systemTime: () => time.systemTime() + this.clockOffsetMs,
      monotonicTime: () => time.monotonicTime() - this.sleptMs,
      randomBytes: (count) => this.#random.bytes(count),
      startCommitThread: undefined,
      soon: (task) => void later(0, task),
      later,
      whenever: later,
      moveFile: (source, target) => {
        // A rename needs no space for a second copy.
        const { capacity } = disk;
        disk.capacity = Infinity;
        const file = disk.create(target);
        file.write(disk.bytesOf(source), 0);
        file.sync();
        file.close();
        disk.remove(source);
        disk.capacity = capacity;
      },
      // Directories in memory stay, empty.
      removeDirectory: () => {},
    };
  }

  /** The log, as this process reaches it: nothing arrives while it is suspended, or after it is killed. */
  get log(): NonNullable<ClusterOptions['log']> {
    const process = this.#process;
    const turn = (): Promise<void> => new Promise((resolve) => process.run(resolve));
    const inTurn = async <Result>(call: Promise<Result>): Promise<Result> => {
      await call.catch(() => {});
      await turn();
      return call;
    };
    const connect = async (cluster: string, node: string): Promise<Connection> => {
      const log = await this.#log.connect(cluster, node);
      process.connections.push(log);
      return {
        state: () => inTurn(log.state()),
        create: (settings, replicas) => inTurn(log.create(settings, replicas)),
        bind: (id) => log.bind(id),
        append: (data, timeoutMs) => inTurn(log.append(data, timeoutMs)),
        follow: (receive) => log.follow((record) => process.run(() => receive(record))),
        read: (...call) => inTurn(log.read(...call)),
        trim: (index) => inTurn(log.trim(index)),
        serve: (subject, respond) => log.serve(subject, (request) => turn().then(() => respond(request))),
        ask: (subject, request, timeoutMs) => inTurn(log.ask(subject, request, timeoutMs)),
        askAll: (...call) => inTurn(log.askAll(...call)),
        broadcast: (...call) => log.broadcast!(...call),
        reconnect: () => log.reconnect(),
        close: () => log.close(),
      };
    };
    return { connect };
  }

  /** `kill` keeps what was written, `power` a random part of what was not synced, and `wipe` nothing. */
  crash(how: 'kill' | 'power' | 'wipe'): void {
    this.#process.isDead = true;
    for (const connection of this.#process.connections) connection.close();
    this.#process = new Process();
    if (how === 'wipe') this.disk = new MemoryFileSystem();
    else if (how === 'kill') this.disk = this.disk.killed();
    else this.disk = this.disk.crashed({ random: this.#random });
  }

  /** Flips a bit wherever a segment of the store has `text`, and returns how often. The node should be down. */
  damage(text: string): number {
    let count = 0;
    for (const path of this.segments) {
      const bytes = Buffer.from(this.disk.bytesOf(path));
      for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1), count += 1)
        this.disk.corrupt(path, at, 1);
    }
    return count;
  }

  get segments(): string[] {
    const names = this.disk.list(DATA_DIR).filter((name) => name.startsWith('segment-'));
    return names.map((name) => this.disk.join(DATA_DIR, name));
  }

  suspend(): void {
    this.#process.held ??= [];
  }

  resume(): void {
    const process = this.#process;
    const { held = [] } = process;
    process.held = undefined;
    for (const task of held) this.#time.soon(() => process.run(task));
  }
}
