/** A minimal S3 server for the cold tier and continuous backup, on loopback. It checks no signatures. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

import { onTestFinished } from 'vitest';

export class Bucket {
  readonly objects = new Map<string, Buffer>();
  /** The environment variables that configure this bucket. */
  env: Record<string, string> = {};
  isTokenExpired = false;
  /** Requests wait for it. */
  pause: Promise<void> | undefined;

  static async start(): Promise<Bucket> {
    const bucket = new Bucket();
    const server = createServer((request, response) => {
      bucket.#answer(request, response).catch(() => response.destroy());
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    onTestFinished(() => server.close().closeAllConnections());
    const endpoint = new URL('http://127.0.0.1:8080');
    endpoint.port = String((server.address() as AddressInfo).port);
    const credentials = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };
    bucket.env = { S3_ENDPOINT: endpoint.origin, S3_BUCKET: 'cold', ...credentials };
    return bucket;
  }

  /** The name of an object that contains `text`. */
  find(text: string): string | undefined {
    return [...this.objects].find(([, bytes]) => bytes.includes(text))?.[0];
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const body = await buffer(request);
    await this.pause;
    const { pathname, searchParams } = new URL(request.url!, this.env['S3_ENDPOINT']);
    const name = pathname.slice('/cold/'.length);
    const refuse = (status: number, code: string, text = ''): unknown =>
      response.writeHead(status).end(`<Error><Code>${code}</Code><Message>${text}</Message></Error>`);
    if (this.isTokenExpired) return refuse(400, 'ExpiredToken', 'The token has expired.');
    if (request.method === 'PUT') this.objects.set(name, body);
    if (request.method === 'DELETE') this.objects.delete(name);
    if (request.method !== 'GET') return response.end();
    if (name === '') {
      const contents = [...this.objects.keys()]
        .filter((key) => key > (searchParams.get('start-after') ?? ''))
        .filter((key) => key.startsWith(searchParams.get('prefix') ?? ''))
        .toSorted()
        .map((key) => `<Contents><Key>${key}</Key><Size>${this.objects.get(key)!.length}</Size></Contents>`);
      return response.end(
        `<ListBucketResult><IsTruncated>false</IsTruncated>${contents.join('')}</ListBucketResult>`,
      );
    }
    const [, start, end] = /bytes=(\d+)-(\d+)/.exec(request.headers.range ?? '') ?? [];
    const part = this.objects.get(name)?.subarray(Number(start), Number(end) + 1);
    return part === undefined ? refuse(404, 'NoSuchKey') : response.writeHead(206).end(part);
  }
}
