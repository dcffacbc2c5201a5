/**
 * A wrong scheme can fail just like a server that crashes after a write: a TLS server hangs up on plain HTTP, and Bun has one
 * code for all errors of TLS. Two harmless requests tell them apart.
 */
import { LinkedAbort, realTime } from '@htkv/store/internal';

import { isCertificateRefused, isHangUp, isTlsBroken, TLS_MISSING, TLS_REQUIRED } from './fetch-failure.ts';

const PROBE_MS = 1000;

/** The error to report instead of `cause` if the port of `url` speaks only the other scheme; undefined if in doubt. Sends no credentials. */
export async function wrongScheme(
  url: string,
  cause: unknown,
  send: typeof fetch,
  signal: AbortSignal,
): Promise<Error | undefined> {
  const { protocol, hostname, port } = new URL(url);
  const isPlain = protocol === 'http:';
  if (!(isPlain ? isHangUp(cause) : isTlsBroken(cause))) return undefined;
  const end = new LinkedAbort(signal);
  const cancel = realTime.whenever(PROBE_MS, () => end.abort());
  const address = `${hostname}:${port || (isPlain ? 80 : 443)}`;
  const ask = (scheme: string): Promise<Response> =>
    send(`${scheme}://${address}/health/live`, { redirect: 'manual', signal: end.signal });
  const failure = (message: string, code: string): Error =>
    Object.assign(new Error(message, { cause }), { code });
  try {
    // Some proxies accept both on one port, and some TLS servers answer plain HTTP with 400.
    if (isPlain) {
      const speaksTls = await ask('https').then(() => true, isCertificateRefused);
      const isWrong = speaksTls && (await ask('http').then(() => false, isHangUp));
      return isWrong ? failure('the server requires TLS', TLS_REQUIRED) : undefined;
    }
    const speaksPlain = await ask('http').then(
      ({ status }) => status !== 400,
      () => false,
    );
    const isWrong = speaksPlain && (await ask('https').then(() => false, isTlsBroken));
    return isWrong ? failure('the server does not use TLS', TLS_MISSING) : undefined;
  } finally {
    cancel();
    end.abort();
  }
}
