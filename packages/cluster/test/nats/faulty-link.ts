/** A link to a log server, on loopback, that can be slow, and can lose what a node sends. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

import { jitter } from '@htkv/development/real-time';
import { onTestFinished } from 'vitest';

export interface FaultyLink {
  url: string;
  /** In each direction. */
  bytesPerSecond: number;
  /** Called with each piece that the node sends. */
  loses: (sent: string) => boolean;
  connections: number;
  sentBytes: number;
  receivedBytes: number;
}

export async function linkTo(url: string): Promise<FaultyLink> {
  const link: FaultyLink = {
    url: '',
    bytesPerSecond: Infinity,
    loses: () => false,
    connections: 0,
    sentBytes: 0,
    receivedBytes: 0,
  };
  const sockets: Socket[] = [];
  const carry = async (from: Socket, to: Socket, count: 'sentBytes' | 'receivedBytes'): Promise<void> => {
    for await (const data of from as AsyncIterable<Buffer>) {
      if (count === 'sentBytes' && link.loses(data.toString('latin1'))) continue;
      link[count] += data.length;
      const transferMs = (1000 * data.length) / link.bytesPerSecond;
      if (transferMs >= 1) await jitter(transferMs);
      to.write(data);
    }
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: Number(new URL(url).port), host: '127.0.0.1', noDelay: true });
    link.connections += 1;
    sockets.push(near, far);
    const end = (): void => [near, far].forEach((socket) => socket.destroy());
    carry(near, far, 'sentBytes').then(end, end);
    carry(far, near, 'receivedBytes').then(end, end);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  link.url = `nats://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return link;
}
