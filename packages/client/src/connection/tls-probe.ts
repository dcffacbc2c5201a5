/** A TLS server hangs up on plain HTTP, just like a server that crashes after a write. Two harmless requests tell them apart. */
import { LinkedAbort, realTime } from '@htkv/store/internal';

import { isCertificateRefused, isHangUp } from './fetch-failure.ts';

const PROBE_MS = 1000;

/** Whether the port of an `http:` URL speaks TLS and nothing else. Sends no credentials, and is false if in doubt. */
export async function requiresTls(url: string, send: typeof fetch, signal: AbortSignal): Promise<boolean> {
  const { protocol, hostname, port } = new URL(url);
  if (protocol !== 'http:') return false;
  const end = new LinkedAbort(signal);
  const cancel = realTime.whenever(PROBE_MS, () => end.abort());
  const ask = (scheme: string): Promise<Response> =>
    send(`${scheme}://${hostname}:${port || 80}/health/live`, { redirect: 'manual', signal: end.signal });
  try {
    const speaksTls = await ask('https').then(() => true, isCertificateRefused);
    // Some proxies accept both on one port.
    return speaksTls && (await ask('http').then(() => false, isHangUp));
  } finally {
    cancel();
    end.abort();
  }
}
