/** Admin requests to a running server: maintenance, backups, imports, users, API keys and nodes. */
import { CodedError, errorCode } from '@htkv/engine';

import { impatientFetch, type ServerLocation } from '../context/store-location.ts';
import type { ShownKey, ShownUser, Users } from './users.ts';

type Method = 'GET' | 'HEAD' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** Every successful response with a body has one of these types, unlike a proxy's sign-in or maintenance page. */
const OWN_TYPE = /^application\/(?:json|octet-stream)\b/i;

/** Requests `path` below `/admin/`. Throws the server's error, with its code. */
export async function askServer(
  location: ServerLocation,
  method: Method,
  path: string,
  body?: object,
): Promise<Response> {
  try {
    return await sendOnce(location, method, `/admin/${path}`, body);
  } catch (error) {
    if (errorCode(error) !== 'SERVER_ROUTE_NOT_FOUND' || !/^(?:users|keys|rewrap)\b/.test(path)) throw error;
    throw new CodedError(
      'SERVER_ROUTE_NOT_FOUND',
      `the server at ${location.url} does not manage users or API keys; start it with a master key, or check --url`,
    );
  }
}

/** Requests `path` below `/cluster`. Throws the server's error, with its code. */
export async function askCluster(location: ServerLocation, method: Method, path: string): Promise<Response> {
  try {
    return await sendOnce(location, method, `/cluster${path}`);
  } catch (error) {
    if (errorCode(error) !== 'SERVER_ROUTE_NOT_FOUND') throw error;
    throw new CodedError('SERVER_NOT_SUPPORTED', `the server at ${location.url} is not a cluster node`);
  }
}

/** Imports JSON lines. Throws the server's error, with its code. */
export async function importLines(
  location: ServerLocation,
  lines: string,
  keepsVersions = false,
): Promise<void> {
  const path = `/import?format=jsonl${keepsVersions ? '&keepVersions=true' : ''}`;
  await (await sendOnce(location, 'POST', path, lines)).arrayBuffer();
}

/** The headers that an export would have, whatever its status. */
export async function exportHeaders(location: ServerLocation, query: URLSearchParams): Promise<Headers> {
  const path = `/export?${query.toString()}`;
  return (await request(location, 'HEAD', path)).headers;
}

/** Resolves with the response to `path` below `/admin/`, whatever its status. */
export function requestAdmin(location: ServerLocation, method: Method, path: string): Promise<Response> {
  return request(location, method, `/admin/${path}`);
}

/** Sends the request without retries, since it may not be idempotent. An object as `body` is sent as JSON. */
async function request(
  { url, token }: ServerLocation,
  method: Method,
  path: string,
  body?: object | string,
): Promise<Response> {
  const response = await impatientFetch(url)(url.replace(/\/$/, '') + path, {
    method,
    headers: {
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
      ...(typeof body === 'object' ? { 'content-type': 'application/json' } : {}),
    },
    ...(body === undefined ? {} : { body: typeof body === 'string' ? body : JSON.stringify(body) }),
  });
  const type = response.headers.get('content-type');
  if (!response.ok || response.status === 204 || method === 'HEAD' || type === null || OWN_TYPE.test(type))
    return response;
  await response.body?.cancel();
  throw new CodedError(
    method === 'GET' ? 'CLIENT_NO_STORE' : 'CLIENT_COMMIT_UNKNOWN',
    `the response (HTTP status ${response.status}) is not from an htkv server` +
      `${method === 'GET' ? '' : ', but the request may have been applied'}; check --url and any proxy`,
  );
}

async function sendOnce(...parts: Parameters<typeof request>): Promise<Response> {
  const response = await request(...parts);
  if (response.ok) return response;
  const failure = (await response.json().catch(() => ({}))) as { error?: string; code?: string };
  const {
    error = `unexpected response with HTTP status ${response.status}; check that --url points to an htkv server`,
    code,
  } = failure;
  throw new CodedError(code ?? 'CLIENT_NO_STORE', error);
}

export async function askJson<Body>(...parts: Parameters<typeof askServer>): Promise<Body> {
  return (await (await askServer(...parts)).json()) as Body;
}

/** Manages a server's users over HTTP, with the methods of an `AuthService`. */
export class ServerUsers implements Users {
  readonly #location: ServerLocation;

  constructor(location: ServerLocation) {
    this.#location = location;
  }

  async createUser(username: string, password: string | Uint8Array): Promise<ShownUser> {
    return askJson(this.#location, 'POST', 'users', { username, password: textOf(password) });
  }

  /** By id or name. */
  async getUser(nameOrId: string): Promise<ShownUser | undefined> {
    const query = new URLSearchParams({ name: nameOrId });
    return (await askJson<{ users: ShownUser[] }>(this.#location, 'GET', `users?${query.toString()}`))
      .users[0];
  }

  async findUser(): Promise<undefined> {}

  async deleteUser(userId: string): Promise<boolean> {
    return this.#exists('DELETE', `users/${encodeURIComponent(userId)}`);
  }

  /** A server has no route for it: an admin there can reset the password. */
  async changePassword(): Promise<false> {
    return false;
  }

  async listUsers(): Promise<ShownUser[]> {
    return (await askJson<{ users: ShownUser[] }>(this.#location, 'GET', 'users')).users;
  }

  async resetPassword(
    userId: string,
    password: string | Uint8Array,
    options: { readonly revokeApiKeys?: boolean | undefined } = {},
  ): Promise<boolean> {
    const body = { password: textOf(password), ...options };
    return this.#exists('PUT', `users/${encodeURIComponent(userId)}/password`, body);
  }

  async createApiKey(
    ...[userId, label, options]: Parameters<Users['createApiKey']>
  ): Promise<[ShownKey, string]> {
    const { scopes = [], expiresAt } = options ?? {};
    return issued(
      await askJson(this.#location, 'POST', `users/${userId}/keys`, { label, scopes, expiresAt }),
    );
  }

  async listApiKeys(userId: string): Promise<ShownKey[]> {
    return (await askJson<{ keys: ShownKey[] }>(this.#location, 'GET', `users/${userId}/keys`)).keys;
  }

  async updateApiKey(
    ...[keyId, { expiresAt, ...changes }]: Parameters<Users['updateApiKey']>
  ): Promise<ShownKey> {
    const body = { ...changes, expiresAt: expiresAt === 'never' ? null : expiresAt };
    return askJson(this.#location, 'PATCH', `keys/${encodeURIComponent(keyId)}`, body);
  }

  async rotateApiKey(...[keyId, options]: Parameters<Users['rotateApiKey']>): Promise<[ShownKey, string]> {
    const query = options?.overlapMs === undefined ? '' : `?overlapMs=${options.overlapMs}`;
    return issued(await askJson(this.#location, 'POST', `keys/${encodeURIComponent(keyId)}/rotate${query}`));
  }

  async revokeApiKey(keyId: string): Promise<boolean> {
    return this.#exists('DELETE', `keys/${encodeURIComponent(keyId)}`);
  }

  async revokeApiKeys(userId: string): Promise<number> {
    return (await askJson<{ revoked: number }>(this.#location, 'DELETE', `users/${userId}/keys`)).revoked;
  }

  async #exists(method: Method, path: string, body?: object): Promise<boolean> {
    try {
      await askServer(this.#location, method, path, body);
      return true;
    } catch (error) {
      if (error instanceof CodedError && error.code === 'SERVER_NOT_FOUND') return false;
      throw error;
    }
  }
}

function issued({ token, ...key }: ShownKey & { readonly token: string }): [ShownKey, string] {
  return [key, token];
}

function textOf(password: string | Uint8Array): string {
  return typeof password === 'string' ? password : new TextDecoder().decode(password);
}
