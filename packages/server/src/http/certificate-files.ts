/**
 * Gives a running server the certificate that its files hold now. They are read at intervals, which also notices a link that is
 * pointed elsewhere, as certbot and Kubernetes do it. Open connections keep their certificate.
 */
import { Buffer } from 'node:buffer';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Server } from 'node:https';

import type { ServerOptions } from '../base/server-options.ts';
import type { HttpServer } from './schema-types.ts';

const INTERVAL_MS = 5000;

/** Until the server closes. Does nothing unless `tls` names files. */
export function reloadCertificate(server: HttpServer, tls: ServerOptions['tls']): void {
  if (tls?.files === undefined) return;
  const { files } = tls;
  let used = Buffer.concat([Buffer.from(tls.cert), Buffer.from(tls.key)]);
  let lastProblem: string | undefined;
  const reload = async (): Promise<void> => {
    try {
      const [cert, key] = await Promise.all([readFile(files.cert), readFile(files.key)]);
      const found = Buffer.concat([cert, key]);
      if (!found.equals(used)) {
        const certificate = new X509Certificate(cert);
        // OpenSSL accepts a key of another algorithm, and then fails every handshake.
        if (!certificate.checkPrivateKey(createPrivateKey(key)))
          throw new Error('the private key does not match the certificate');
        (server.server as unknown as Server).setSecureContext({ cert, key });
        used = found;
        server.log.info(`reloaded the TLS certificate, valid until ${certificate.validTo}`);
      }
      lastProblem = undefined;
    } catch (error) {
      const { message } = error as Error;
      if (message !== lastProblem)
        server.log.warn(`cannot reload the TLS certificate, so the previous one stays in use: ${message}`);
      lastProblem = message;
    }
  };
  const timer = setInterval(() => void reload(), INTERVAL_MS).unref();
  server.server.once('close', () => clearInterval(timer));
  // A thread that replaces another starts with the certificate that the program started with.
  void reload();
}
