/** What is measured, through `client.go`: the rate of calls by a number of clients, and how long writes stop when the leader dies. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { timed } from '../rounds.ts';
import type { Contestant, Target } from './contestant.ts';

const VALUE_BYTES = 100;

/** How long a restarted server gets to catch up. Until then a log server also claims to lead. */
const REJOIN_MS = 5000;

const run = promisify(execFile);

export class Load {
  readonly #program: string;
  readonly #keys: number;

  private constructor(program: string, keys: number) {
    this.#program = program;
    this.#keys = keys;
  }

  /** Compiles the client into `directory`. */
  static async build(directory: string, keys: number): Promise<Load> {
    const program = join(directory, 'client');
    await run('go', ['build', '-o', program, join(import.meta.dirname, 'client.go')]);
    return new Load(program, keys);
  }

  async fill(contestant: Contestant): Promise<void> {
    await this.#run(await contestant.target(), { task: 'fill' });
  }

  /** Calls a second. The clients of `mix`, which is 95 % gets, are spread over all processes. */
  async rateOf(
    contestant: Contestant,
    task: 'put' | 'get' | 'mix',
    clients: number,
    seconds: number,
  ): Promise<number> {
    const target = await contestant.target();
    const url = task === 'mix' ? contestant.urls.join(',') : target.url;
    return Number(await this.#run({ ...target, url }, { task, clients, seconds }));
  }

  /** The time from the kill of the leader to the first put that succeeds. */
  async failoverMs(contestant: Contestant): Promise<number> {
    const { target, restart } = await contestant.killLeader();
    const ms = await timed(() => this.#run(target, { task: 'probe' }));
    await restart();
    await sleep(REJOIN_MS);
    return ms;
  }

  async #run({ store, url, token }: Target, options: object): Promise<string> {
    const all = { store, url, keys: this.#keys, 'value-bytes': VALUE_BYTES, ...options };
    const words = Object.entries(all).map(([name, value]) => `-${name}=${value}`);
    return (await run(this.#program, words, { env: { HTKV_TOKEN: token } })).stdout;
  }
}
