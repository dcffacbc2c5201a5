/**
 * Proves that an application of three processes moves from a directory to PostgreSQL and back under load, and loses no acknowledged
 * write, while its processes and the copy are killed.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { HAS_POSTGRES, sharedPostgres } from '@htkv/development/postgres-server';
import { jitter, until } from '@htkv/development/real-time';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { lockHolderOf } from '@htkv/engine/internal';
import { StorageManager } from '@htkv/namespaces';
import { open } from '@htkv/open';
import { expect, onTestFinished, test } from 'vitest';

import { runCommand } from './captured-io.ts';
import { ACCOUNTS, sendReceipts, transferOptions } from './moving-application.ts';

const APPLICATION = join(import.meta.dirname, 'moving-application.ts');
const HTKVCTL =
  "import { run } from '@htkv/cli'; process.exitCode = await run(process.argv.slice(1), process, '0');";
/** Enough for several commits of the first pass. */
const OLD_KEYS = 25_000;

/** A process whose unexpected end fails the next wait. */
class Child {
  readonly process: ChildProcess;
  readonly lines: string[] = [];
  readonly #closed: Promise<unknown>;
  #errors = '';

  constructor(words: readonly string[]) {
    const child = spawn(process.execPath, words, {
      cwd: import.meta.dirname,
      env: { ...process.env, HTKV_CONFIG: '' },
    });
    this.process = child;
    this.#closed = once(child, 'close');
    createInterface(child.stdout).on('line', (line) => this.lines.push(line));
    child.stderr.on('data', (chunk: Buffer) => (this.#errors += chunk.toString()));
    onTestFinished(() => this.kill());
  }

  until(isReached: () => boolean | Promise<boolean>): Promise<void> {
    return until(() => (this.#requireNoExit(), isReached()));
  }

  async kill(): Promise<void> {
    this.process.kill('SIGKILL');
    await this.#closed;
  }

  async stop(): Promise<void> {
    this.process.stdin!.end();
    await this.#closed;
    if (this.process.exitCode !== 0) throw new Error(`a process has failed: ${this.#errors}`);
  }

  /** Kills it, and expects that it was still running. */
  async crash(): Promise<void> {
    await this.kill();
    this.#requireNoExit();
  }

  #requireNoExit(): void {
    if (this.process.exitCode !== null) throw new Error(`a process has ended: ${this.#errors}`);
  }
}

/** The processes of the application in one location, with all that they have acknowledged. */
class Deployment {
  readonly #location: string;
  readonly #name: string;
  readonly #seed: string;
  readonly #all: Child[] = [];
  readonly #running: Child[];

  constructor(location: string, name: string, seed: string) {
    [this.#location, this.#name, this.#seed] = [location, name, seed];
    this.#running = [this.#start(), this.#start(), this.#start()];
  }

  acknowledged(kind: string): string[] {
    return this.#all.flatMap(({ lines }) =>
      lines.filter((line) => line.startsWith(`${kind} `)).map((line) => line.slice(kind.length + 1)),
    );
  }

  /** Resolves when every process has done more, and one of them has had the lock. */
  async work(): Promise<void> {
    const tokens = this.acknowledged('token').length;
    for (const child of this.#running) {
      const wanted = child.lines.length + 10;
      await child.until(() => child.lines.length >= wanted && this.acknowledged('token').length > tokens);
    }
  }

  /** Replaces the owner of a directory, or else the first process. */
  async killOne(): Promise<void> {
    const owner = this.#location.startsWith('postgres') ? undefined : lockHolderOf(this.#location)?.pid;
    const index = Math.max(
      0,
      this.#running.findIndex((child) => child.process.pid === owner),
    );
    await this.#running[index]!.crash();
    this.#running[index] = this.#start();
    await this.work();
  }

  async stop(): Promise<void> {
    await Promise.all(this.#running.map((child) => child.stop()));
  }

  #start(): Child {
    const child = new Child([APPLICATION, this.#location, `${this.#name}${this.#all.length}`, this.#seed]);
    this.#all.push(child);
    return child;
  }
}

async function move(application: Deployment, from: string, to: string, seed: string): Promise<void> {
  const follow = (): Child =>
    new Child(['--input-type=module', '--eval', HTKVCTL, '--', 'copy', '--follow', '--json', from, to]);
  const hasBegun = async (): Promise<boolean> =>
    (await runCommand(['keys', '-d', to, '--limit', '1'])).stderr.includes('unfinished copy');
  await application.work();
  const first = follow();
  await first.until(hasBegun);
  await jitter(numberOf(`${seed} first`) % 100);
  await first.crash();
  const second = follow();
  await application.killOne();
  await second.until(() => second.lines.length > 0);
  await jitter(numberOf(`${seed} second`) % 500);
  await second.crash();
  await application.work();
  const third = follow();
  await third.until(() => third.lines.length > 0);
  await application.killOne();
  await application.stop();
  await third.crash();
  const { code, stderr } = await runCommand(['copy', '--finish', from, to]);
  expect(code, stderr).toBe(0);
}

async function expectAll(location: string, deployments: readonly Deployment[]): Promise<void> {
  const acknowledged = (kind: string): string[] => deployments.flatMap((each) => each.acknowledged(kind));
  await using db = await open(location);
  await using storage = await StorageManager.open({ store: db.store });
  const collection = await db.collection('transfers', transferOptions);
  const transfers = await collection.values().toArray();
  const ids = new Set(transfers.map(({ id }) => id));
  expect(acknowledged('transfer').filter((id) => !ids.has(id))).toEqual([]);
  for (let account = 0; account < ACCOUNTS; account += 1) {
    const sum = (side: 'from' | 'to'): number =>
      transfers.reduce((total, each) => total + (each[side] === account ? each.amount : 0), 0);
    expect((await db.get(['account', account])) ?? 0).toBe(sum('to') - sum('from'));
  }
  expect(await collection.verify()).toEqual([]);
  for (const id of acknowledged('session'))
    expect((await db.getEntry(['session', id]))?.expiresAt).toBeDefined();
  for (const id of acknowledged('deleted')) expect(await db.has(['draft', id])).toBe(false);
  for (const id of acknowledged('tenant')) expect(await storage.namespace('tenant').exists(id)).toBe(true);
  expect(await db.store.count({ prefix: 'old/' })).toBe(OLD_KEYS);
  sendReceipts(db);
  await until(async () => Object.values(await db.queue('receipts').counts()).every((count) => count === 0));
  for (const id of ids) expect(await db.get(['receipt', id])).toBe(true);
  const tokens = deployments.map((each) => each.acknowledged('token').map(Number));
  for (const [index, later] of tokens.slice(1).entries())
    expect(Math.min(...later)).toBeGreaterThan(Math.max(...tokens[index]!));
}

test.runIf(HAS_POSTGRES && has('signals'))(
  'an application moves to PostgreSQL and back, and loses nothing',
  () =>
    forSeeds('moving', 1, async (seed) => {
      const folder = freshDirectory();
      const places = [join(folder, 'first'), (await sharedPostgres()).newStoreUrl(), join(folder, 'last')];
      {
        await using db = await open(places[0]!);
        await db.store.putMany(
          Array.from({ length: OLD_KEYS }, (_, index) => [`old/${index}`, 'value'] as const),
        );
        await using storage = await StorageManager.open({ store: db.store });
        await storage.createNamespace('tenant');
      }
      const deployments: Deployment[] = [];
      for (const [index, place] of places.entries()) {
        const [application, next] = [new Deployment(place, 'abc'[index]!, seed), places[index + 1]];
        deployments.push(application);
        if (next !== undefined) await move(application, place, next, `${seed} ${index}`);
      }
      await deployments[2]!.work();
      await deployments[2]!.stop();
      await expectAll(places[2]!, deployments);
    }).then(() => undefined),
);
