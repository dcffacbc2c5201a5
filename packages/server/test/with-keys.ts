/** A server whose store has a user and namespaces, and API keys on demand. */
import { createArgon2AesGcmAuth, type AuthService } from '@htkv/auth';
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { serveStore, type ServerOptions } from '@htkv/server';

import { freshDirectory } from './fresh-directory.ts';
import { request, type ErrorResponse } from './request.ts';

export interface Key {
  readonly keyId: string;
  readonly headers: { readonly authorization: string };
  /** `line` is method and path. An object as `body` is sent as JSON. */
  send(line: string, body?: string | object, headers?: Record<string, string>): Promise<ErrorResponse>;
}

export interface ServedWithKeys extends AsyncDisposable {
  readonly url: string;
  readonly engine: SingleNodeEngine;
  readonly auth: AuthService;
  readonly admin: Key;
  keyWith(...scopes: string[]): Promise<Key>;
}

export async function servedWithKeys(
  options: Omit<ServerOptions, 'store'> = {},
  config: StoreConfig = {},
): Promise<ServedWithKeys> {
  const engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 25, ...config });
  const auth = createArgon2AesGcmAuth(engine, new Uint8Array(32));
  const { userId } = await auth.createUser('ada', 'a long password');
  const keyWith = async (...scopes: string[]): Promise<Key> => {
    const [{ keyId }, token] = await auth.createApiKey(userId, 'test', { scopes });
    const headers = { authorization: `Bearer ${token}` };
    return {
      keyId,
      headers,
      send: (line, body, more) => send(server.url, line, body, { ...headers, ...more }),
    };
  };
  const admin = await keyWith('admin');
  const namespaces = await StorageManager.open({ store: engine });
  const server = await serveStore({
    port: 0,
    logLevel: 'silent',
    ...options,
    store: engine,
    auth,
    namespaces,
  });
  const close = async (): Promise<void> => {
    await server.close();
    await namespaces.close();
    await auth.settled();
    await engine.close();
  };
  return { url: server.url, engine, auth, admin, keyWith, [Symbol.asyncDispose]: close };
}

export function send(
  url: string,
  line: string,
  body?: string | object,
  headers: Record<string, string> = {},
): Promise<ErrorResponse> {
  const [method = '', path = ''] = line.split(' ');
  if (typeof body !== 'object') return request(url + path, { method, headers, body: body ?? null });
  return request(url + path, {
    method,
    headers: { 'content-type': 'application/json', ...headers },
    body: JSON.stringify(body),
  });
}
