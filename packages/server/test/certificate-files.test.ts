/** Proves that a running server takes a renewed certificate, and keeps its last one while the files are no valid pair. */
import { once } from 'node:events';
import { copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';

import { expect, onTestFinished, test, vi } from 'vitest';

import { settingsOf } from '../src/program/environment.ts';
import { freshDirectory } from './fresh-directory.ts';
import { served } from './served.ts';

async function nameOfCertificate(url: string): Promise<unknown> {
  const socket = connect({ host: '127.0.0.1', port: Number(new URL(url).port), rejectUnauthorized: false });
  await once(socket, 'secureConnect');
  const name = socket.getPeerCertificate().subject.CN;
  socket.destroy();
  return name;
}

test('a new certificate is used once its key is there too', async () => {
  const directory = freshDirectory();
  const [cert, key] = [join(directory, 'cert.pem'), join(directory, 'key.pem')];
  const install = (fixture: string, path: string): void =>
    copyFileSync(new URL(`fixtures/${fixture}`, import.meta.url), path);
  install('localhost.crt', cert);
  install('localhost.key', key);
  let log = '';
  vi.spyOn(process.stderr, 'write').mockImplementation((line) => (log += String(line)) !== '');
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
  const { tls } = settingsOf({ TLS_CERT_FILE: cert, TLS_KEY_FILE: key }).server;
  const server = await served({ tls, logLevel: 'info' });
  onTestFinished(async () => server[Symbol.asyncDispose]());
  const logged = (text: string): Promise<void> =>
    expect.poll(() => (vi.advanceTimersByTime(5000), log)).toContain(text);

  install('renewed.crt', cert);
  await logged('the private key does not match');
  expect(await nameOfCertificate(server.url)).toBe('localhost');
  rmSync(key);
  await logged('ENOENT');
  expect(await nameOfCertificate(server.url)).toBe('localhost');
  install('renewed.key', key);
  await logged('reloaded the TLS certificate');
  expect(await nameOfCertificate(server.url)).toBe('renewed');
});
