/** Reads the bodies of requests, and counts the memory that they and their decoded forms take before it is allocated. */
import { Buffer, isUtf8 } from 'node:buffer';
import { callbackify } from 'node:util';

import { processMemory } from '@htkv/engine/internal';
import { errorCodes, type FastifyRequest } from 'fastify';

import { HttpFailure, invalidRequest } from '../base/http-failure.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { countJsonValues } from '../wire/json-size.ts';
import type { AccessControl } from './access-control.ts';
import { RequestMemory, SMALL_BYTES } from './request-memory.ts';
import type { Quota } from './quota.ts';
import { declaredBytes, needsOf, requireScope } from './route-scope.ts';

type Done = (error: Error | null, body?: Buffer) => void;

/** Extra copies of a JSON body in memory: its text, its parsed strings, and the bytes that those encode. */
const JSON_COPIES = 3;
/** The size of a parsed value apart from its text. */
export const JSON_VALUE_BYTES = 64;
/** Parsing more values would block the thread for seconds. */
const JSON_VALUES_MAX = 2_000_000;

export class RequestBodies {
  readonly #memory: Quota;
  readonly #bytesMax: number;
  readonly #access: AccessControl;
  readonly #recheck: (
    request: FastifyRequest,
    check: () => void,
    done: (error: Error | null) => void,
  ) => void;

  constructor(memory: Quota, bytesMax: number, access: AccessControl) {
    this.#memory = memory;
    this.#bytesMax = bytesMax;
    this.#access = access;
    this.#recheck = callbackify((request: FastifyRequest, check: () => void) =>
      access.recheck(request, check),
    );
  }

  /** The routes of `server` take JSON. Many clients name a type in every request, so an empty body of any type is no body. */
  parseJsonIn(server: HttpServer): void {
    server.removeAllContentTypeParsers();
    const parse = server.getDefaultJsonParser('error', 'error');
    server.addContentTypeParser('application/json', (request, _stream, done) => {
      const held = new RequestMemory(this.#memory, request.exchange);
      this.#read(request, held, JSON_COPIES, (error, body) => {
        if (body === undefined || body.length === 0) return done(error);
        try {
          this.#admitJson(body, held);
        } catch (refusal) {
          return done(refusal as Error);
        }
        return void parse(request, body.toString(), done);
      });
    });
    server.addContentTypeParser('*', (request, _stream, done) => {
      done(declaredBytes(request) === 0 ? null : new errorCodes.FST_ERR_CTP_INVALID_MEDIA_TYPE());
    });
  }

  /** The routes of `server` take bodies of any type as they come. */
  keepBytesIn(server: HttpServer): void {
    server.removeAllContentTypeParsers();
    server.addContentTypeParser('*', (request, _stream, done) => {
      this.#read(request, new RequestMemory(this.#memory, request.exchange), 0, done);
    });
  }

  #admitJson(body: Buffer, held: RequestMemory): void {
    // Decoding would put U+FFFD in place of other bytes, and the original ones would be lost.
    if (!isUtf8(body)) throw invalidRequest('the JSON body is not valid UTF-8');
    if (body.length <= SMALL_BYTES) return;
    const most = Math.min(JSON_VALUES_MAX, Math.floor(this.#memory.most / JSON_VALUE_BYTES));
    const values = countJsonValues(body, most);
    if (values > most) throw tooLarge(`the body contains more than ${most} JSON values; split the request`);
    held.grow(body.length, JSON_COPIES * body.length + JSON_VALUE_BYTES * values);
  }

  #read(request: FastifyRequest, held: RequestMemory, copies: number, done: Done): void {
    const { raw } = request;
    const declared = declaredBytes(request);
    const admit = (bytes: number, extraCopies: number): void => {
      const most = bytes > SMALL_BYTES ? request.routeOptions.bodyLimit : this.#bytesMax;
      if (bytes > most)
        throw tooLarge(`the body exceeds the limit of ${most} bytes; send less in one request`);
      held.grow(bytes, extraCopies * bytes);
    };
    const chunks: Buffer[] = [];
    let whole: Buffer | undefined;
    let bytes = 0;
    const check = (): void => requireScope(request, needsOf(request.routeOptions));
    const fail = (error: unknown): void => {
      this.#access.unfollow(request);
      raw.off('data', onData).off('end', onEnd).off('error', onError);
      done(error as Error);
    };
    const onError = (): void => fail(invalidRequest('the connection closed before the whole body arrived'));
    const onData = (chunk: Buffer): void => {
      if (whole === undefined) chunks.push(chunk);
      else whole.set(chunk, bytes);
      bytes += chunk.length;
      try {
        // A body of unknown length is in memory twice while its chunks are joined.
        if (declared === undefined) admit(bytes, Math.max(1, copies));
      } catch (error) {
        fail(error);
      }
    };
    const onEnd = (): void => {
      this.#access.unfollow(request);
      raw.off('error', onError);
      const body = whole ?? (chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks, bytes));
      chunks.length = 0;
      // The token may have been revoked while the body arrived.
      this.#recheck(request, check, (error) => (error === null ? done(null, body) : done(error)));
    };
    try {
      // Count only the raw body now; its decoded forms are counted once it has arrived.
      if (declared !== undefined) admit(declared, 0);
    } catch (error) {
      done(error as Error);
      return;
    }
    if (raw.complete && raw.readableLength === declared) {
      // Without a size, Node 26 returns only the first chunk. The second call ends the stream.
      const body = (raw.read(declared) as Buffer | null) ?? Buffer.alloc(0);
      raw.read();
      done(null, body);
      return;
    }
    if (declared !== undefined && declared > SMALL_BYTES) whole = bufferFor(declared);
    this.#access.follow(request, { check, fail });
    raw.on('data', onData).on('end', onEnd).on('error', onError);
  }
}

/** Under a limit, it is written at once: measurements would miss the untouched memory of a slow upload, and grant it again. */
function bufferFor(bytes: number): Buffer {
  const buffer = Buffer.allocUnsafeSlow(bytes);
  return processMemory.limitBytes === Infinity ? buffer : buffer.fill(0);
}

function tooLarge(message: string): HttpFailure {
  return new HttpFailure(413, 'SERVER_BODY_TOO_LARGE', message);
}
