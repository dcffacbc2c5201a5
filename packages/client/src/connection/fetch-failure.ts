/** What an error of `fetch` says about its request. Browsers give no reason, so there any request may have been sent. */
import { membersOf } from '../wire/wire.ts';

/** Why no server can have acted on a request. */
export interface NotSent {
  /** The problem and its remedy. Never quotes the error, which may contain a password. */
  readonly reason: string;
  /** Whether a retry at the same address is pointless. */
  readonly isPermanent: boolean;
}

/** The code for plain HTTP at a port that has turned out to require TLS. */
export const TLS_REQUIRED = 'ERR_TLS_REQUIRED';
/** The code for the reverse. */
export const TLS_MISSING = 'ERR_TLS_MISSING';

const CHECK_SERVER = 'check the URL and that the server is running';
/** The results of OpenSSL's verification of a certificate, which precedes the request. */
const UNTRUSTED =
  /^(?:(?:ERROR_IN_)?(?:CERT|CRL)_|UNABLE_TO_(?:GET|VERIFY|DECRYPT|DECODE)_|(?:DEPTH_ZERO_)?SELF_SIGNED_CERT|INVALID_(?:CA|PURPOSE)$|PATH_LENGTH_EXCEEDED$)/;
const WRONG_HOST = /^(?:ERR_TLS_CERT_ALTNAME_INVALID|HOSTNAME_MISMATCH)$/;
const NOT_TLS = /^ERR_(?:SSL_WRONG_VERSION_NUMBER|SSL_PACKET_LENGTH_TOO_LONG|TLS_MISSING)$/;
const NO_HANDSHAKE = /^ERR_SSL_.*(?:HANDSHAKE_FAILURE|PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL)$/;
/** `ConnectionRefused` is Bun's. */
const NOT_CONNECTED = /^(?:ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT|ConnectionRefused)$/;
const CAUSES_MAX = 4;

/** Deno's errors have no codes. This message has the reason why a connection failed. */
const DENO_NOT_CONNECTED = /^error sending request for url \(\S+\): client error \(Connect\): (.*)/s;
/** Node's codes for those reasons; the first match counts. */
const DENO_CODES: readonly (readonly [RegExp, string])[] = [
  [/^invalid peer certificate: .*not ?valid ?for ?name/i, 'ERR_TLS_CERT_ALTNAME_INVALID'],
  [/^invalid peer certificate: .*expired/i, 'CERT_HAS_EXPIRED'],
  [/^invalid peer certificate/, 'CERT_UNTRUSTED'],
  [/^received corrupt message/, 'ERR_SSL_WRONG_VERSION_NUMBER'],
  [
    /^received fatal alert: (?:HandshakeFailure|ProtocolVersion)|^peer is incompatible/,
    'ERR_SSL_HANDSHAKE_FAILURE',
  ],
  [/^dns error/, 'ENOTFOUND'],
  [/refused/, 'ECONNREFUSED'],
  [/reset|handshake eof/, 'ECONNRESET'],
];
const DENO_HANG_UP = /: client error \(SendRequest\): |^(?:Connection reset|Broken pipe)/;
const DENO_NO_PERMISSION = /^Requires net access to /;

/** Undefined if the request may have reached a server. */
export function whyNotSent(error: unknown): NotSent | undefined {
  for (const cause of causesOf(error)) {
    const reason = permanentReason(cause);
    if (reason !== undefined) return { reason, isPermanent: true };
    if (isBeforeConnection(cause))
      return { reason: `the connection failed${codeNote(cause)}; ${CHECK_SERVER}`, isPermanent: false };
  }
  return undefined;
}

/** When a reused connection breaks, Deno silently resends a request unless its body is a `Blob`, and reports only the second failure. */
export function mayBeResent(error: unknown): boolean {
  return causesOf(error).some(({ message }) => DENO_NOT_CONNECTED.test(String(message)));
}

/** The innermost error code in parentheses, if there is one. */
export function codeNote(error: unknown): string {
  const code = codesOf(error).at(-1);
  return code === undefined ? '' : ` (${code})`;
}

/** Whether the peer closed the connection or did not speak HTTP, as a TLS server does for a plain request. */
export function isHangUp(error: unknown): boolean {
  return causesOf(error).some(
    ({ code, message }) =>
      /^(?:UND_ERR_SOCKET$|ECONNRESET$|EPIPE$|HPE_)/.test(String(code)) || DENO_HANG_UP.test(String(message)),
  );
}

/** Bun reports a failed handshake so, but also a TLS error after the request. */
export function isTlsBroken(error: unknown): boolean {
  return codesOf(error).includes('EPROTO');
}

export function isCertificateRefused(error: unknown): boolean {
  return codesOf(error).some((code) => UNTRUSTED.test(code) || WRONG_HOST.test(code));
}

function permanentReason(cause: Readonly<Record<string, unknown>>): string | undefined {
  const [code, message] = [String(cause['code']), String(cause['message'])];
  if (UNTRUSTED.test(code))
    return `the server's certificate is not trusted (${code}); renew it, or add its issuer to ${'Deno' in globalThis ? 'DENO_CERT' : 'NODE_EXTRA_CA_CERTS'}`;
  if (WRONG_HOST.test(code))
    return `the server's certificate is for another host (${code}); use a name that it lists`;
  if (NOT_TLS.test(code)) return `the server does not use TLS (${code}); use http:, or check the port`;
  if (NO_HANDSHAKE.test(code)) return `the TLS handshake failed (${code}); check the server's TLS settings`;
  if (code === TLS_REQUIRED) return 'the server requires TLS; use https:';
  if (DENO_NO_PERMISSION.test(message))
    return 'Deno has no permission for this host; run it with --allow-net';
  if (/^bad port$|Requests to port \d+ are blocked$/.test(message))
    return 'the Fetch standard blocks this port; run the server on another one';
  if (/(?:includes|embedded) credentials/.test(message))
    return 'fetch refuses a URL with a user name or password; remove them, and pass an API key as token';
  return undefined;
}

function isBeforeConnection(cause: unknown): boolean {
  const { code, syscall, message, errors } = membersOf(cause);
  // A host with several addresses has an error for each.
  if (Array.isArray(errors) && errors.length > 0) return errors.every(isBeforeConnection);
  return (
    NOT_CONNECTED.test(String(code)) ||
    syscall === 'connect' ||
    syscall === 'getaddrinfo' ||
    String(message).endsWith('before secure TLS connection was established')
  );
}

function codesOf(error: unknown): string[] {
  return causesOf(error).flatMap(({ code }) => (typeof code === 'string' ? [code] : []));
}

/** The error and its causes, the outermost first. Deno's have the members that Node's would. */
function causesOf(error: unknown): Readonly<Record<string, unknown>>[] {
  const causes = [membersOf(error)];
  while (causes.length < CAUSES_MAX && causes.at(-1)!['cause'] !== undefined)
    causes.push(membersOf(causes.at(-1)!['cause']));
  return causes.map((cause) => {
    const reason = DENO_NOT_CONNECTED.exec(String(cause['message']))?.[1];
    if (reason === undefined) return cause;
    const code = DENO_CODES.find(([pattern]) => pattern.test(reason))?.[1];
    return { message: cause['message'], code, syscall: 'connect' };
  });
}
