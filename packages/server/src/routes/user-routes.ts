/** `/admin/users` and `/admin/keys`: who may use the server. */
import type { ApiKeyRecord, AuthService, IssuedApiKey, UserRecord } from '@htkv/auth';
import { Type } from 'typebox';

import type { AccessControl } from '../access/access-control.ts';
import { HttpFailure } from '../base/http-failure.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { checkedTime } from '../wire/expiry.ts';
import { FailureSchema, NoBody } from './route-schemas.ts';

const strict = { additionalProperties: false };
const Time = Type.Integer({ minimum: 0, description: 'Unix time in milliseconds.' });

const UserResponse = Type.Object(
  {
    userId: Type.String(),
    username: Type.String(),
    createdAt: Time,
    lastLogin: Type.Optional(Time),
  },
  { title: 'User' },
);
const key = {
  keyId: Type.String(),
  ownerId: Type.String(),
  label: Type.Optional(Type.String()),
  scopes: Type.Array(Type.String()),
  createdAt: Time,
  expiresAt: Type.Optional(Time),
  lastUsed: Type.Optional(Time),
};
const KeyResponse = Type.Object(key, { title: 'ApiKey' });
const IssuedResponse = Type.Object(
  {
    ...key,
    token: Type.String({ description: 'The token is not stored and cannot be shown again.' }),
  },
  { title: 'IssuedApiKey' },
);
const UserParams = Type.Object({ userId: Type.String() });
const KeyParams = Type.Object({ keyId: Type.String() });
const UserBody = Type.Object(
  { username: Type.String(), password: Type.String() },
  { title: 'NewUser', ...strict },
);
const PasswordBody = Type.Object(
  {
    password: Type.String(),
    revokeApiKeys: Type.Optional(Type.Boolean({ description: "Also revoke all of the user's API keys." })),
  },
  { title: 'NewPassword', ...strict },
);
const UsersQuery = Type.Object(
  { name: Type.Optional(Type.String({ description: 'Only the user with this id or name.' })) },
  strict,
);
const RotateQuery = Type.Object(
  {
    overlapMs: Type.Optional(
      Type.Integer({
        minimum: 0,
        description: 'How long the old token stays valid. Default: one hour.',
      }),
    ),
  },
  strict,
);
const KeyChanges = Type.Object(
  {
    label: Type.Optional(Type.String()),
    scopes: Type.Optional(Type.Array(Type.String())),
    expiresAt: Type.Optional(
      Type.Union([Time, Type.Null()], {
        description: 'Unix time in milliseconds, or `null` to remove the expiry.',
      }),
    ),
  },
  { title: 'ApiKeyChanges', ...strict },
);
const KeyBody = Type.Object(
  {
    label: Type.Optional(Type.String()),
    scopes: Type.Array(Type.String(), {
      description:
        '`read`, `write`, `admin` or `metrics`. Limit a scope to a prefix or ' +
        'namespace as in `read:orders/` or `write@shop`.',
    }),
    expiresAt: Type.Optional(Time),
  },
  { title: 'NewApiKey', ...strict },
);
const RewrapResponse = Type.Object(
  {
    examined: Type.Integer(),
    rewrapped: Type.Integer(),
    failures: Type.Array(
      Type.Object({ record: Type.String(), code: Type.String() }, { title: 'RewrapFailure' }),
      {
        description: 'Records that are damaged, or that no master key can decrypt.',
      },
    ),
  },
  { title: 'RewrapReport' },
);
const tags = ['users'];
const failures = { '4xx': FailureSchema };

export function addUserRoutes(server: HttpServer, auth: AuthService, access: AccessControl): void {
  server.route({
    method: 'GET',
    url: '/admin/users',
    schema: {
      operationId: 'listUsers',
      tags,
      summary: 'List the users',
      querystring: UsersQuery,
      response: { 200: Type.Object({ users: Type.Array(UserResponse) }, { title: 'Users' }), ...failures },
    },
    handler: async ({ query: { name } }) => {
      if (name === undefined) return { users: (await auth.listUsers()).map(shownUser) };
      const user = (await auth.getUser(name)) ?? (await auth.findUser(name));
      return { users: user === undefined ? [] : [shownUser(user)] };
    },
  });

  server.route({
    method: 'POST',
    url: '/admin/users',
    schema: {
      operationId: 'createUser',
      tags,
      summary: 'Create a user',
      body: UserBody,
      response: { 201: UserResponse, ...failures },
    },
    handler: async ({ body: { username, password }, exchange }, reply) => {
      const user = await auth.createUser(username, password);
      exchange.details = { userId: user.userId, username };
      return reply.code(201).send(shownUser(user));
    },
  });

  server.route({
    method: 'DELETE',
    url: '/admin/users/:userId',
    schema: {
      operationId: 'deleteUser',
      tags,
      summary: 'Delete a user and their API keys',
      params: UserParams,
      response: { 204: NoBody, ...failures },
    },
    handler: async ({ params }, reply) => {
      if (!(await auth.deleteUser(params.userId))) throw absent('user');
      return reply.code(204).send(undefined);
    },
  });

  server.route({
    method: 'PUT',
    url: '/admin/users/:userId/password',
    schema: {
      operationId: 'setPassword',
      tags,
      summary: "Reset a user's password",
      params: UserParams,
      body: PasswordBody,
      response: { 204: NoBody, ...failures },
    },
    handler: async ({ params, body }, reply) => {
      const { password, ...options } = body;
      if (!(await auth.resetPassword(params.userId, password, options))) throw absent('user');
      return reply.code(204).send(undefined);
    },
  });

  server.route({
    method: 'GET',
    url: '/admin/users/:userId/keys',
    schema: {
      operationId: 'listApiKeys',
      tags,
      summary: 'List the API keys of a user',
      params: UserParams,
      response: { 200: Type.Object({ keys: Type.Array(KeyResponse) }, { title: 'ApiKeys' }), ...failures },
    },
    handler: async ({ params }) => ({ keys: (await auth.listApiKeys(params.userId)).map(shownKey) }),
  });

  server.route({
    method: 'POST',
    url: '/admin/users/:userId/keys',
    schema: {
      operationId: 'createApiKey',
      tags,
      summary: 'Create an API key',
      params: UserParams,
      body: KeyBody,
      response: { 201: IssuedResponse, ...failures },
    },
    handler: async ({ params, body: { label, ...options }, exchange }, reply) => {
      checkedTime(options.expiresAt, 'expiresAt');
      const issued = await auth.createApiKey(params.userId, label, options);
      access.close();
      exchange.details = { keyId: issued[0].keyId, ...options };
      return reply.code(201).send(shownIssued(issued));
    },
  });

  server.route({
    method: 'DELETE',
    url: '/admin/users/:userId/keys',
    schema: {
      operationId: 'revokeApiKeys',
      tags,
      summary: 'Revoke all API keys of a user',
      params: UserParams,
      response: { 200: Type.Object({ revoked: Type.Integer() }, { title: 'RevokedApiKeys' }), ...failures },
    },
    handler: async ({ params }) => ({ revoked: await auth.revokeApiKeys(params.userId) }),
  });

  server.route({
    method: 'PATCH',
    url: '/admin/keys/:keyId',
    schema: {
      operationId: 'updateApiKey',
      tags,
      summary: 'Update the scopes, expiry or label of an API key',
      description: 'Omitted fields and the token are unchanged.',
      params: KeyParams,
      body: KeyChanges,
      response: { 200: KeyResponse, ...failures },
    },
    handler: async ({ params, body, exchange }) => {
      const expiresAt = body.expiresAt === null ? 'never' : checkedTime(body.expiresAt, 'expiresAt');
      const changed = await auth.updateApiKey(params.keyId, { ...body, expiresAt });
      exchange.details = { scopes: body.scopes, expiresAt };
      return shownKey(changed);
    },
  });

  server.route({
    method: 'POST',
    url: '/admin/keys/:keyId/rotate',
    schema: {
      operationId: 'rotateApiKey',
      tags,
      summary: 'Issue a new token for an API key',
      params: KeyParams,
      querystring: RotateQuery,
      response: { 200: IssuedResponse, ...failures },
    },
    handler: async ({ params, query }) => shownIssued(await auth.rotateApiKey(params.keyId, query)),
  });

  server.route({
    method: 'DELETE',
    url: '/admin/keys/:keyId',
    schema: {
      operationId: 'revokeApiKey',
      tags,
      summary: 'Revoke an API key',
      params: KeyParams,
      response: { 204: NoBody, ...failures },
    },
    handler: async ({ params }, reply) => {
      if (!(await auth.revokeApiKey(params.keyId))) throw absent('API key');
      return reply.code(204).send(undefined);
    },
  });

  server.route({
    method: 'POST',
    url: '/admin/rewrap',
    schema: {
      operationId: 'rewrap',
      tags,
      summary: 'Re-encrypt users and API keys with the current master key',
      response: { 200: RewrapResponse, ...failures },
    },
    handler: async () => {
      const report = await auth.rewrapMetadata();
      return { examined: report.examined, rewrapped: report.rewrapped, failures: [...report.failures] };
    },
  });
}

function shownUser({ userId, username, createdAt, lastLogin }: UserRecord): Type.Static<typeof UserResponse> {
  return { userId, username, createdAt, ...(lastLogin === undefined ? {} : { lastLogin }) };
}

function shownKey({ metadata: _metadata, ...record }: ApiKeyRecord): Type.Static<typeof KeyResponse> {
  const { label, expiresAt, lastUsed, scopes, ...others } = record;
  return {
    ...others,
    scopes: [...scopes],
    ...(label === undefined ? {} : { label }),
    ...(expiresAt === undefined ? {} : { expiresAt }),
    ...(lastUsed === undefined ? {} : { lastUsed }),
  };
}

function shownIssued([record, token]: IssuedApiKey): Type.Static<typeof IssuedResponse> {
  return { ...shownKey(record), token };
}

function absent(what: string): HttpFailure {
  return new HttpFailure(404, 'SERVER_NOT_FOUND', `there is no such ${what}`);
}
