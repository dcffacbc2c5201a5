/** Runs cells in a worker thread that is attached to an engine. Maintenance stays in the main thread, as in production. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import type { SingleNodeEngine } from '@htkv/engine';

import type { Cell } from './cell.ts';

export class AttachedThread implements AsyncDisposable {
  readonly #worker: Worker;

  constructor(engine: SingleNodeEngine) {
    this.#worker = new Worker(new URL('./thread-program.ts', import.meta.url), {
      workerData: engine.share(),
    });
  }

  async runCell(
    name: string,
    { directory, maintain }: Pick<Cell, 'directory' | 'maintain'>,
  ): Promise<string> {
    let reply = await this.#ask({ name, directory });
    while (reply === 'maintain') reply = await maintain().then(() => this.#ask('maintained'));
    if (typeof reply !== 'string') throw reply;
    return reply;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#worker.terminate();
  }

  async #ask(message: unknown): Promise<string | Error> {
    this.#worker.postMessage(message);
    return (await once(this.#worker, 'message'))[0] as string | Error;
  }
}
