/**
 * A pod without a container engine: an unprivileged PID 1 with its own address, host name, volumes and read-only
 * root. The host's `/usr` stands in for the base image. Resource limits and network policies are not enforced.
 */
import assert from 'node:assert/strict';
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { buffer, text } from 'node:stream/consumers';

import { NATS_SERVER } from '@htkv/development/nats-servers';
import { until } from '@htkv/development/real-time';

import { variablesOf, type Container, type StatefulSet, type Variables } from './manifests.ts';
import { RESOLV_CONF, shell, type PodNetwork } from './pod-network.ts';

export interface PodOptions {
  readonly name: string;
  readonly set: StatefulSet;
  /** The directory that the Dockerfile calls `/app`, in the root of its checkout. */
  readonly app: string;
  readonly secret: Variables;
  readonly network: PodNetwork;
}

interface Image {
  readonly entrypoint: readonly string[];
  readonly env: Variables;
}

const IMAGES: Record<string, (app: string) => Image> = {
  nats: () => ({ entrypoint: ['nats-server'], env: {} }),
  // Each release has its own defaults.
  'htkv-server': (app) => {
    const dockerfile = readFileSync(join(app, '../apps/htkv-server/deploy/Dockerfile'), 'utf8');
    const pairs = dockerfile.match(/(?<=^ENV ).*/gm)!.flatMap((line) => line.split(' '));
    return {
      entrypoint: JSON.parse(/^ENTRYPOINT (.*)/m.exec(dockerfile)![1]!) as string[],
      env: Object.fromEntries(pairs.map((pair) => pair.split('=') as [string, string])),
    };
  },
};

export class Pod {
  readonly options: PodOptions;
  address = '';
  output = '';
  readonly #container: Container;
  readonly #root = mkdtempSync(resolve('root-'));
  readonly #env: Variables;
  readonly #process: ChildProcessWithoutNullStreams;
  #pid = 0;
  #isDeleted = false;

  static async create(options: PodOptions): Promise<Pod> {
    const pod = new Pod(options);
    await pod.#connect();
    return pod;
  }

  private constructor(options: PodOptions) {
    const { name, set, secret } = options;
    this.options = options;
    [this.#container] = set.template.spec.containers;
    const image = IMAGES[this.#container.image]!(options.app);
    const { command = image.entrypoint, args = [] } = this.#container;
    this.#env = { PATH: '/opt:/usr/bin:/usr/sbin', ...image.env, ...variablesOf(set, name, secret) };
    // The script waits for a line, which says that its network is connected.
    const script = `hostname ${name}; ${this.#prepareRoot()}; echo; read line; exec "$@"`;
    const namespaces = ['--net', '--mount', '--uts', '--pid', '--kill-child'];
    this.#process = spawn(
      'unshare',
      [...namespaces, 'sh', '-ec', script, 'sh', ...this.#asUser, ...command, ...args],
      { env: this.#env },
    );
    for (const stream of [this.#process.stdout, this.#process.stderr])
      stream.on('data', (data) => (this.output += String(data)));
    // A kubelet would restart it, but no tested procedure should crash a pod.
    this.#process.once('close', (code) =>
      assert(this.#isDeleted, `${name} exited with ${code}:\n${this.output}`),
    );
  }

  /** Resolves with the standard output, and rejects unless the command succeeds. */
  async exec(command: readonly string[], input?: Uint8Array): Promise<Buffer> {
    const child = spawn(
      'nsenter',
      [`--target=${this.#pid}`, '--net', '--mount', '--uts', '--pid', ...this.#asUser, ...command],
      { env: this.#env },
    );
    child.stdin.end(input);
    const [stdout, stderr] = await Promise.all([
      buffer(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ]);
    assert.equal(child.exitCode, 0, `${command.join(' ')}: ${stderr}`);
    return stdout;
  }

  async passes(kind: 'readinessProbe' | 'livenessProbe'): Promise<boolean> {
    const { [kind]: probe, ports = [] } = this.#container;
    if (probe === undefined) return true;
    const { path, port } = probe.httpGet;
    const number = ports.find(({ name }) => name === port)?.containerPort ?? port;
    const response = await fetch(`http://${this.address}:${number}${path}`).catch(() => undefined);
    await response?.arrayBuffer();
    return response?.ok === true;
  }

  ready(): Promise<void> {
    return until(() => this.passes('readinessProbe'));
  }

  /** Skips a `sleep` hook, which only waits for the Service. */
  async delete(): Promise<void> {
    this.#isDeleted = true;
    const closed = once(this.#process, 'close');
    const hook = this.#container.lifecycle?.preStop.exec;
    // The hook is killed with the container, if that exits first.
    if (hook !== undefined) await this.exec(hook.command).catch(() => closed);
    shell(`kill ${this.#pid} 2>&1 || true`);
    await closed;
    assert.equal(this.#process.exitCode, 0, this.output);
    this.options.network.detach(this.#hostName);
  }

  get #hostName(): string {
    return `${this.options.name}.${this.options.set.serviceName}`;
  }

  get #asUser(): string[] {
    const user = this.options.set.template.spec.securityContext.runAsUser;
    return ['unshare', `--map-user=${user}`, `--map-group=${user}`, `--root=${this.#root}`, '--wd=/app'];
  }

  async #connect(): Promise<void> {
    const { pid, stdin, stdout } = this.#process;
    await once(stdout, 'data');
    this.#pid = Number(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'));
    this.address = this.options.network.attach(this.#hostName, this.#pid);
    stdin.end('\n');
  }

  /** Creates the root directory, and returns the commands that mount its contents. */
  #prepareRoot(): string {
    const root = this.#root;
    shell(`cd '${root}'; mkdir usr proc dev app etc opt; touch opt/node opt/nats-server
      for each in bin sbin lib lib64; do ln -s usr/$each $each; done`);
    writeFileSync(join(root, 'etc/resolv.conf'), RESOLV_CONF);
    const volumes = this.#container.volumeMounts.map(({ name, mountPath }) => {
      mkdirSync(join(root, mountPath));
      return `mount --bind '${this.#volume(name)}' .${mountPath}`;
    });
    const image = {
      usr: '/usr',
      dev: '/dev',
      app: this.options.app,
      'opt/node': process.execPath,
      'opt/nats-server': NATS_SERVER!,
    };
    return [
      `mount --bind '${root}' '${root}'; cd '${root}'; mount -t proc proc proc; mount -t proc proc /proc`,
      ...Object.entries(image).map(([target, source]) => `mount --rbind '${source}' ${target}`),
      ...volumes,
      `for each in app .; do mount -o remount,bind,ro $each; done`,
    ].join('; ');
  }

  #volume(name: string): string {
    const { set, name: pod } = this.options;
    const volume = set.template.spec.volumes.find((each) => each.name === name);
    const claim = volume === undefined ? `${name}-${pod}` : volume.persistentVolumeClaim?.claimName;
    if (claim !== undefined) {
      mkdirSync(join(claim, 'lost+found'), { recursive: true });
      return resolve(claim);
    }
    const path = mkdtempSync(resolve('volume-'));
    const files = volume?.configMap && set.configMaps[volume.configMap.name];
    for (const [file, content] of Object.entries(files ?? {})) writeFileSync(join(path, file), content);
    return path;
  }
}
