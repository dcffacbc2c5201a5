/**
 * Hosts for real processes: a network namespace each, joined by a bridge in a namespace of its own, so nothing here can reach or
 * change the machine's network. They share a mount namespace, and end with the test.
 */
import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';

import type { Host } from '@htkv/development/nats-servers';

const UNSHARE = ['--user', '--map-root-user', '--mount', '--net'];
/** Announces its namespaces, and keeps them until its input ends. */
const HOLD = ['sh', '-c', 'echo && exec cat'];
const ENVIRONMENT = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin:/sbin` };

export const HAS_NAMESPACES: boolean =
  spawnSync('unshare', [...UNSHARE, 'sh', '-c', 'ip link add name hub type bridge && nft list ruleset'], {
    env: ENVIRONMENT,
  }).status === 0;

export class Network implements Disposable {
  readonly hosts: Host[] = [];
  readonly #holders: ChildProcess[] = [];
  #hub: readonly string[] = [];

  static async create(count: number): Promise<Network> {
    const network = new Network();
    await network.#build(count);
    return network;
  }

  /** Runs a command of the shell in the shared mount namespace. */
  run(script: string, ...words: string[]): void {
    runIn(this.#hub, script, ...words);
  }

  /** Drops all packets between the two groups. */
  partition(left: readonly Host[], right: readonly Host[]): void {
    const addresses = right.map(({ address }) => address).join(',');
    for (const { prefix } of left) {
      runIn(
        prefix,
        'nft "add rule ip cut input ip saddr { $1 } drop; add rule ip cut output ip daddr { $1 } drop"',
        addresses,
      );
    }
  }

  heal(): void {
    for (const { prefix } of this.hosts) runIn(prefix, 'nft flush table ip cut');
  }

  [Symbol.dispose](): void {
    for (const holder of this.#holders) holder.kill('SIGKILL');
  }

  async #build(count: number): Promise<void> {
    this.#hub = prefixOf(await this.#hold(['unshare', ...UNSHARE]));
    this.run('ip link add name hub type bridge && ip link set dev hub up');
    for (let index = 1; index <= count; index += 1) {
      const pid = await this.#hold([...this.#hub, 'unshare', '--net']);
      const host = { address: `192.0.2.${index}`, prefix: prefixOf(pid) };
      this.run(
        'ip link add name $1 type veth peer name wire netns $2 && ip link set dev $1 master hub up',
        `port${index}`,
        `${pid}`,
      );
      runIn(
        host.prefix,
        'ip address add $1/24 dev wire && ip link set dev wire up && ip link set dev lo up',
        host.address,
      );
      runIn(host.prefix, 'nft add table ip cut');
      for (const hook of ['input', 'output'])
        runIn(host.prefix, 'nft "add chain ip cut $1 { type filter hook $1 priority 0; }"', hook);
      this.hosts.push(host);
    }
  }

  async #hold([command, ...words]: readonly string[]): Promise<number> {
    const holder = spawn(command!, [...words, ...HOLD], { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#holders.push(holder);
    await once(holder.stdout, 'data');
    return holder.pid!;
  }
}

/** Neither program forks, so signals reach the command itself. It is killed if the test is. */
function prefixOf(pid: number): string[] {
  const enter = ['nsenter', `--target=${pid}`, '--user', '--mount', '--net', '--preserve-credentials'];
  return [...enter, 'setpriv', '--pdeathsig=KILL'];
}

function runIn([command, ...prefix]: readonly string[], script: string, ...words: string[]): void {
  execFileSync(command!, [...prefix, 'sh', '-c', script, 'sh', ...words], {
    env: ENVIRONMENT,
    stdio: 'pipe',
  });
}
