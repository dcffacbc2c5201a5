/** Refuses the parts of a write that the declaration of its route does not name, since dropping one could lose a condition. */
import { Buffer } from 'node:buffer';

import type { FastifyRequest, FastifySchema, RouteOptions } from 'fastify';

import { HttpFailure, invalidRequest } from '../base/http-failure.ts';
import { WRITE_HEADERS } from '../wire/headers.ts';

const NO_PARAMETERS = { type: 'object', properties: {}, additionalProperties: false };
/** Bodies that clients send when they have nothing to send. */
const EMPTY_BODY = /^\s*(?:\{\s*\}|null|"")?\s*$/;

export function isWrite(method: RouteOptions['method'], schema: FastifySchema | undefined): boolean {
  return method !== 'GET' && method !== 'HEAD' && schema?.needs !== 'read';
}

/** Completes a route that writes, so that it refuses unknown parameters and an undeclared body. Returns the check of its headers. */
export function requireDeclaredParts(route: RouteOptions): (request: FastifyRequest) => void {
  const schema = (route.schema = { querystring: NO_PARAMETERS, ...route.schema });
  if (schema.body === undefined || schema.isBodyOptional === true) {
    route.preValidation = async (request) => {
      if (schema.body !== undefined) request.body ??= {};
      else if (!isEmpty(request.body)) throw invalidRequest('this route does not accept a request body');
    };
  }
  const refused = WRITE_HEADERS.filter(
    (name) => schema.heeds?.some((heeded) => heeded === name) !== true,
  ).map((name) => [name, name.toLowerCase()] as const);
  return ({ headers }) => {
    for (const [name, lower] of refused) {
      const value = headers[lower];
      if (value !== undefined && (name !== 'Content-Encoding' || value !== 'identity'))
        throw refusal(name, route.url);
    }
  };
}

function isEmpty(body: unknown): boolean {
  if (body instanceof Uint8Array) return body.length < 16 && EMPTY_BODY.test(Buffer.from(body).toString());
  return EMPTY_BODY.test(JSON.stringify(body) ?? '');
}

function refusal(name: string, url: string): HttpFailure {
  if (name === 'Content-Encoding') return encodingRefused('identity');
  const hint =
    name.startsWith('If-') && url.endsWith('/batch') ? '; use ifVersion or conditions in the body' : '';
  return invalidRequest(`this route does not support the header ${name}${hint}`);
}

/** `accepted` are the content codings that the route takes. */
export function encodingRefused(accepted: string): HttpFailure {
  return new HttpFailure(415, 'SERVER_MEDIA_TYPE', `Content-Encoding must be ${accepted} or omitted`, {
    'accept-encoding': accepted,
  });
}
