/** The parent's side of `node-main.ts`. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

import { CodedError, type Commit, type Entry } from '@htkv/engine';

import type { ReachedNode } from '../history/clients.ts';
import type { Call, Failure, NodeOptions, Report } from './node-main.ts';

export class NodeProcess implements ReachedNode {
  isOpen = false;
  /** Called when its cold tier is about to write or remove something. */
  onTierStep: (() => void) | undefined;
  /** The reasons for which its start has waited. */
  readonly waits: string[] = [];
  /** Resolves when the process has exited: with its reason, or undefined if it was killed. */
  readonly ended: Promise<Failure | undefined>;
  readonly #child: ChildProcess;
  readonly #calls = new Map<number, PromiseWithResolvers<unknown>>();
  #lastId = 0;

  constructor(options: NodeOptions, prefix: readonly string[] = []) {
    const main = join(import.meta.dirname, 'node-main.ts');
    const [command, ...words] = [...prefix, process.execPath, main, JSON.stringify(options)];
    this.#child = spawn(command, words, {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      serialization: 'advanced',
    });
    let reason: Failure = { code: undefined, message: 'the process has crashed' };
    this.#child.on('message', (report: Report) => {
      if ('id' in report) this.#settle(report.id, report.result, report.failure);
      else if (report.event === 'open') this.isOpen = true;
      else if (report.event === 'step') this.onTierStep?.();
      else if (report.event === 'wait') this.waits.push(report.reason);
      else reason = report.failure;
    });
    this.ended = once(this.#child, 'close').then(([, signal]) => {
      this.isOpen = false;
      for (const id of this.#calls.keys()) this.#settle(id, undefined, GONE);
      return signal === 'SIGKILL' ? undefined : reason;
    });
  }

  getEntry(key: string): Promise<Entry | undefined> {
    return this.call('getEntry', key) as Promise<Entry | undefined>;
  }

  commit(...words: Parameters<ReachedNode['commit']>): Promise<Commit<number>> {
    return this.call('commit', ...words) as Promise<Commit<number>>;
  }

  call(method: Call['method'], ...words: unknown[]): Promise<unknown> {
    const call: Call = { id: (this.#lastId += 1), method, words };
    const result = Promise.withResolvers<unknown>();
    this.#calls.set(call.id, result);
    this.#child.send(call, (error) => {
      if (error !== null) this.#settle(call.id, undefined, GONE);
    });
    return result.promise;
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#child.kill(signal);
  }

  async kill(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.ended;
  }

  #settle(id: number, result: unknown, failure: Failure | undefined): void {
    if (failure === undefined) this.#calls.get(id)?.resolve(result);
    else this.#calls.get(id)?.reject(new CodedError(failure.code ?? 'none', failure.message));
    this.#calls.delete(id);
  }
}

const GONE: Failure = { code: 'CLUSTER_OUTCOME_UNKNOWN', message: 'the process is gone' };
