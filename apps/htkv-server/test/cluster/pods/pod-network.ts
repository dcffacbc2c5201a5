/** A bridge and a name server for pods, inside a network namespace that has no route to anywhere else. */
import { execFileSync } from 'node:child_process';
import { createSocket } from 'node:dgram';

const SUBNET = '192.0.2';
const DOMAIN = 'default.svc.cluster.local';
const HEADER_BYTES = 12;
const TYPE_A = 1;

export const RESOLV_CONF = `search ${DOMAIN} svc.cluster.local cluster.local
nameserver ${SUBNET}.1
options ndots:5
`;

export function shell(script: string): string {
  return execFileSync('sh', ['-ec', script], { encoding: 'utf8' });
}

export class PodNetwork {
  readonly #addresses = new Map<string, string>();
  #lastHost = 1;

  constructor() {
    if (shell('ip -o address') !== '') throw new Error('the pods require a new network namespace');
    shell(`ip link set lo up
      ip link add name hub address 02:00:00:00:00:01 type bridge
      ip address add ${SUBNET}.1/24 dev hub
      ip link set dev hub up`);
    const socket = createSocket('udp4', (query, { port, address }) =>
      socket.send(this.#resolve(query), port, address),
    );
    socket.bind(53, `${SUBNET}.1`);
  }

  /** Connects the network namespace of a process, and returns its address. Addresses are never reused. */
  attach(name: string, pid: number): string {
    const host = (this.#lastHost += 1);
    const address = `${SUBNET}.${host}`;
    shell(`ip link add name port${host} type veth peer name eth0 netns ${pid}
      ip link set dev port${host} master hub up
      nsenter -t ${pid} -n sh -ec 'ip link set lo up; ip address add ${address}/24 dev eth0; ip link set eth0 up'`);
    this.#addresses.set(`${name}.${DOMAIN}`, address);
    return address;
  }

  detach(name: string): void {
    this.#addresses.delete(`${name}.${DOMAIN}`);
  }

  #resolve(query: Buffer): Uint8Array {
    const labels: string[] = [];
    let end = HEADER_BYTES;
    for (; query[end]! > 0; end += query[end]! + 1)
      labels.push(query.toString('latin1', end + 1, end + 1 + query[end]!));
    const address = this.#addresses.get(labels.join('.').toLowerCase());
    const hasAnswer = address !== undefined && query[end + 2] === TYPE_A;
    // Authoritative, with NXDOMAIN for an unknown name.
    const flags = [0x85, address === undefined ? 0x83 : 0x80];
    const counts = [0, 1, 0, Number(hasAnswer), 0, 0, 0, 0];
    const question = query.subarray(HEADER_BYTES, end + 5);
    // A pointer to the question's name, then type, class, a TTL of 5 s and the address.
    const answer = hasAnswer
      ? [0xc0, HEADER_BYTES, 0, TYPE_A, 0, 1, 0, 0, 0, 5, 0, 4, ...address.split('.').map(Number)]
      : [];
    return Uint8Array.of(...query.subarray(0, 2), ...flags, ...counts, ...question, ...answer);
  }
}
