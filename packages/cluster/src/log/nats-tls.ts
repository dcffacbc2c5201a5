/** What the NATS client lacks for TLS: it verifies no address, and does not report why a handshake has failed. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect as connectTcp, isIP, type Socket } from 'node:net';
import { checkServerIdentity, connect as connectTls, type PeerCertificate } from 'node:tls';

import type { Server } from '@nats-io/transport-node';

import type { NatsTlsOptions } from './nats-options.ts';

export type Dialled = Pick<Server, 'hostname' | 'port' | 'tlsName'>;

/** A server refuses a client certificate only after the client's side of the handshake has ended. */
const PROBE_MS = 1_000;

/** Accepts a certificate for the host that was dialled, or for the name through which that host was discovered. */
export function checkIdentity(
  { hostname, tlsName }: Dialled,
  certificate: PeerCertificate,
): Error | undefined {
  const mismatch = checkServerIdentity(hostname, certificate);
  const alias = tlsName || (/^127\.|^::1$/.test(hostname) ? 'localhost' : hostname);
  return checkServerIdentity(alias, certificate) && mismatch;
}

/** Makes a handshake of its own, which sends no credentials. Resolves with the reason why it fails, if that shows. */
export async function probe(server: Dialled, tls: NatsTlsOptions | undefined): Promise<Error | undefined> {
  const signal = AbortSignal.timeout(PROBE_MS);
  // The timer does not keep the process alive, so the socket must: opening a cluster may be waiting for this.
  let socket: Socket = connectTcp(server.port, server.hostname);
  // An error between two steps shows in the next one.
  socket.on('error', () => {});
  try {
    const [info] = (await once(socket, 'data', { signal })) as [Buffer];
    if (!/"tls_(required|available)":true/.test(info.toString()))
      return tls && new Error('the server does not offer TLS');
    const pem = (part: 'ca' | 'cert' | 'key'): Promise<string> | string | undefined => {
      const file = tls?.[`${part}File`];
      return file === undefined ? tls?.[part] : readFile(file, 'utf8');
    };
    const [ca, cert, key] = [await pem('ca'), await pem('cert'), await pem('key')];
    socket = connectTls({
      socket,
      ca,
      cert,
      key,
      servername: server.tlsName || (isIP(server.hostname) === 0 ? server.hostname : undefined),
      checkServerIdentity: (_name, certificate) => checkIdentity(server, certificate),
    });
    await once(socket.resume(), 'close', { signal });
    return undefined;
  } catch (error) {
    if (signal.aborted) return undefined;
    // The message of an OpenSSL error is a dump of its source location.
    const { reason, code } = error as { reason?: string; code?: string };
    return code?.startsWith('ERR_SSL') === true
      ? Object.assign(new Error(reason), { code })
      : (error as Error);
  } finally {
    socket.destroy();
  }
}
