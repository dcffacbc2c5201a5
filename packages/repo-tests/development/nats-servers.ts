/** Real log servers for tests, the demo and the benchmark, configured as a cluster needs them. They listen on loopback. */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

import { freePorts } from './free-ports.ts';
import { until } from './real-time.ts';

export const NATS_VERSION = 'v2.15.3';

/** Where `packages/repo-tests/runner/install-nats-server.ts` puts it. */
export const NATS_FOLDER: string = join(
  process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
  `htkv/nats-server-${NATS_VERSION}`,
);

/** The program: `$NATS_SERVER`, the one that CI has built, or one on the path. Undefined if there is none. */
export const NATS_SERVER: string | undefined =
  process.env['NATS_SERVER'] ||
  [NATS_FOLDER, ...(process.env['PATH'] ?? '').split(delimiter), join(homedir(), 'go/bin')]
    .map((folder) => join(folder, 'nats-server'))
    .find((path) => existsSync(path));

/** An address other than loopback, and the words in front of a command that make it run where that address is. */
export interface Host {
  readonly address: string;
  readonly prefix: readonly string[];
}

export interface NatsServersOptions {
  readonly count: number;
  /** Lines of the configuration, instead of those with `max_payload` and the tag. */
  readonly settings?: string | undefined;
  /** Default: `always`, as in production. */
  readonly syncInterval?: string;
  /** One for each server, in network namespaces. */
  readonly hosts?: readonly Host[] | undefined;
}

export const NATS_SETTINGS = 'max_payload: 8MB\nserver_tags: ["sync:always"]';

interface Endpoints {
  readonly client: string;
  readonly route: string;
  readonly monitor: string;
}

interface StreamReport {
  readonly account_details?: { stream_detail?: { name: string; cluster?: { leader?: string } }[] }[];
}

export class NatsServers implements AsyncDisposable {
  readonly urls: string[];
  #options: NatsServersOptions;
  readonly #endpoints: readonly Endpoints[];
  readonly #directory = mkdtempSync(join(tmpdir(), 'htkv-nats-'));
  readonly #running = new Map<number, ChildProcess>();
  readonly #killAll = (): void => this.#running.forEach((child) => child.kill('SIGKILL'));

  constructor(options: NatsServersOptions, endpoints: readonly Endpoints[]) {
    this.#options = options;
    this.#endpoints = endpoints;
    this.urls = endpoints.map(({ client }) => `nats://${client}`);
    process.on('exit', this.#killAll);
  }

  /** Resolves when the server accepts clients. It finds the files of its earlier runs. */
  async start(index: number): Promise<void> {
    if (NATS_SERVER === undefined) throw new Error('expected nats-server on the path, or in NATS_SERVER');
    const file = join(this.#directory, `${index}.conf`);
    writeFileSync(file, this.#configOf(index));
    const [command, ...words] = [...(this.#options.hosts?.[index]?.prefix ?? []), NATS_SERVER, '-c', file];
    const child = spawn(command, words, { stdio: ['ignore', 'ignore', 'pipe'] });
    this.#running.set(index, child);
    await new Promise<void>((resolve, reject) => {
      let output = '';
      child.stderr.on('data', (chunk: Buffer) => {
        output = (output + chunk.toString()).slice(-16_384);
        if (output.includes('Server is ready')) resolve();
      });
      child.on('error', reject).on('exit', () => {
        this.#running.delete(index);
        reject(new Error(`nats-server has ended:\n${output}`));
      });
    });
  }

  /** Resolves when the server has ended; at once for `SIGSTOP` and `SIGCONT`. */
  async kill(index: number, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#running.get(index);
    if (child?.kill(signal) === true && signal !== 'SIGSTOP' && signal !== 'SIGCONT')
      await once(child, 'exit');
  }

  /** Makes the running servers load other settings. Does not wait for that. */
  reload(settings: string): void {
    this.#options = { ...this.#options, settings };
    for (const [index, child] of this.#running) {
      writeFileSync(join(this.#directory, `${index}.conf`), this.#configOf(index));
      child.kill('SIGHUP');
    }
  }

  /** Deletes the files of a server that is not running. */
  wipe(index: number): void {
    rmSync(join(this.#directory, String(index)), { recursive: true, force: true });
  }

  /** Whether the server's `/healthz` passes: it has caught up with all its streams. */
  async isHealthy(index: number): Promise<boolean> {
    return (JSON.parse(await this.#monitor(index, '/healthz')) as { status: string }).status === 'ok';
  }

  /** The index of the server that leads the log of a cluster. Waits until most agree: one that has just started names itself. */
  async leaderOf(cluster: string): Promise<number> {
    const voteOf = async (index: number): Promise<string | undefined> => {
      const report = await this.#monitor(index, '/jsz?streams=true');
      const { account_details: accounts = [] } = JSON.parse(report) as StreamReport;
      const streams = accounts.flatMap((each) => each.stream_detail ?? []);
      const stream = streams.find(({ name }) => name === `htkv-${cluster}`);
      return stream !== undefined && this.urls.length === 1 ? 'log-0' : stream?.cluster?.leader;
    };
    let leader: number | undefined;
    await until(async () => {
      const running = [...this.#running.keys()];
      const votes = await Promise.all(running.map((index) => voteOf(index).catch(() => undefined)));
      leader = running.find(
        (index) => votes.filter((vote) => vote === `log-${index}`).length > this.urls.length / 2,
      );
      return leader !== undefined;
    });
    return leader!;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(Array.from(this.#running.keys(), (index) => this.kill(index)));
    process.off('exit', this.#killAll);
    rmSync(this.#directory, { recursive: true, force: true });
  }

  async #monitor(index: number, path: string): Promise<string> {
    const url = `http://${this.#endpoints[index]!.monitor}${path}`;
    const [command, ...words] = this.#options.hosts?.[index]?.prefix ?? [];
    if (command === undefined) return (await fetch(url)).text();
    const script = 'console.log(await (await fetch(process.argv[1])).text())';
    return (await promisify(execFile)(command, [...words, process.execPath, '-e', script, url])).stdout;
  }

  #configOf(index: number): string {
    const { client, route, monitor } = this.#endpoints[index]!;
    const routes = this.#endpoints.map((each) => `"nats://${each.route}"`).join(', ');
    return [
      `server_name: log-${index}`,
      `listen: "${client}"`,
      `http: "${monitor}"`,
      this.#options.settings ?? NATS_SETTINGS,
      `jetstream { store_dir: ${JSON.stringify(join(this.#directory, String(index)))}, sync_interval: "${this.#options.syncInterval ?? 'always'}" }`,
      this.urls.length > 1 ? `cluster { name: htkv, listen: "${route}", routes: [${routes}] }` : '',
    ].join('\n');
  }
}

export async function startNatsServers(options: NatsServersOptions): Promise<NatsServers> {
  const ports = await freePorts(3 * options.count);
  const endpoints = Array.from({ length: options.count }, (_, index): Endpoints => {
    const at = (offset: number): string =>
      `${options.hosts?.[index]?.address ?? '127.0.0.1'}:${ports[3 * index + offset]}`;
    return { client: at(0), route: at(1), monitor: at(2) };
  });
  const servers = new NatsServers(options, endpoints);
  try {
    await Promise.all(endpoints.map((_, index) => servers.start(index)));
    return servers;
  } catch (error) {
    await servers[Symbol.asyncDispose]();
    throw error;
  }
}
