/**
 * As much of an S3 server as the tier uses, on loopback, which fails as real ones do: it hangs, is busy, cuts
 * bodies short, and applies requests without responding. Signatures are not checked, only the id of the
 * access key.
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type Server,
  type ServerResponse,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

export type Fault = 'hang' | 'busy' | 'cut' | 'stop in the middle' | 'lose the answer to an upload';

export type Refusal = readonly [
  status: number,
  code: string,
  text?: string,
  headers?: Record<string, string>,
];

/** The address of a server on this machine. */
export function loopback(port: number): string {
  const address = new URL('http://127.0.0.1:8080');
  address.port = String(port);
  return address.origin;
}

export class S3Server {
  readonly objects = new Map<string, Buffer>();
  readonly #server: Server;
  /** Happens once, or to every request if `isLasting`. */
  fault: Fault | undefined;
  isLasting = false;
  /** Methods of the requests so far. */
  requests: string[] = [];
  /** The headers of the last request. */
  headers: IncomingHttpHeaders = {};
  /** What a provider refuses: the status, name and text of its error, and further headers. */
  refusal: ((request: IncomingMessage) => Refusal | false) | undefined;
  port = 0;

  constructor() {
    this.#server = createServer((request, response) => {
      this.requests.push(request.method!);
      this.headers = request.headers;
      this.#handle(request, response).catch(() => response.destroy());
    });
  }

  get endpoint(): string {
    return loopback(this.port);
  }

  async start(): Promise<this> {
    this.#server.listen(this.port, '127.0.0.1');
    await once(this.#server, 'listening');
    this.port = (this.#server.address() as AddressInfo).port;
    return this;
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    if (this.#server.listening) await new Promise((resolve) => this.#server.close(resolve));
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await buffer(request);
    const isUpload = request.method === 'PUT';
    let { fault } = this;
    if (fault === 'lose the answer to an upload' && !isUpload) fault = undefined;
    if (fault !== undefined && !this.isLasting) this.fault = undefined;
    if (fault === 'hang') return;
    if (fault === 'busy') return refuse(response, 503, 'SlowDown');
    if (!String(request.headers.authorization).includes('Credential=right/')) {
      // Servers differ in the status of this one.
      return refuse(response, 404, 'InvalidAccessKeyId');
    }
    const refusal = this.refusal?.(request) ?? false;
    if (refusal !== false) return refuse(response, ...refusal);
    const url = new URL(request.url!, this.endpoint);
    const path =
      request.headers.host?.startsWith('bucket.') === true ? `/bucket${url.pathname}` : url.pathname;
    if (!path.startsWith('/bucket/')) return refuse(response, 404, 'NoSuchBucket');
    const key = decodeURIComponent(path.slice('/bucket/'.length));
    if (fault === 'lose the answer to an upload') {
      this.#write(request, key, body);
      request.socket.destroy();
      return;
    }
    if (isUpload) {
      const hash = createHash('sha256').update(body).digest('hex');
      if (request.headers['x-amz-content-sha256'] !== hash) {
        return refuse(response, 400, 'XAmzContentSHA256Mismatch');
      }
      for (const [header, algorithm] of [
        ['x-amz-checksum-sha256', 'sha256'],
        ['content-md5', 'md5'],
      ] as const) {
        const given = request.headers[header];
        if (given !== undefined && given !== createHash(algorithm).update(body).digest('base64')) {
          return refuse(response, 400, 'BadDigest');
        }
      }
      if (!this.#write(request, key, body)) return refuse(response, 412, 'PreconditionFailed');
      response.setHeader('etag', '"tag"').end();
    } else if (request.method === 'DELETE') {
      this.objects.delete(key);
      response.writeHead(204).end();
    } else if (key === '') this.#list(response, url.searchParams.get('prefix') ?? '');
    else this.#read(request, response, key, fault);
  }

  #list(response: ServerResponse, prefix: string): void {
    const contents = [...this.objects]
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, { length }]) => `<Contents><Key>${key}</Key><Size>${length}</Size></Contents>`);
    response.end(`<ListBucketResult><IsTruncated>false</IsTruncated>${contents.join('')}</ListBucketResult>`);
  }

  /** False if there is an object already. */
  #write(request: IncomingMessage, key: string, body: Buffer): boolean {
    if (request.headers['if-none-match'] === '*' && this.objects.has(key)) return false;
    this.objects.set(key, body);
    return true;
  }

  #read(request: IncomingMessage, response: ServerResponse, key: string, fault?: Fault): void {
    const object = this.objects.get(key);
    if (object === undefined) return refuse(response, 404, 'NoSuchKey');
    const [, from = 0, to = 0] = /^bytes=(\d+)-(\d+)$/.exec(String(request.headers.range)) ?? [];
    const part = object.subarray(Number(from), Number(to) + 1);
    if (part.length === 0) return refuse(response, 416, 'InvalidRange');
    response.writeHead(206, { 'content-length': part.length });
    const half = part.subarray(0, part.length / 2);
    if (fault === 'cut') response.write(half, () => response.destroy());
    else if (fault === 'stop in the middle') response.write(half);
    else response.end(part);
  }
}

function refuse(response: ServerResponse, ...[status, code, text = code, headers]: Refusal): void {
  response.writeHead(status, { 'content-type': 'application/xml', ...headers });
  response.end(`<Error><Code>${code}</Code><Message>${text}</Message></Error>`);
}
