/**
 * The JSON response to a job that may take minutes. Proxies and clients close a silent connection, so after some seconds the
 * status 200 is sent, and then blanks until the result. A failure after that is in the body only, which then has `error` and `code`.
 */
import { PassThrough } from 'node:stream';

import type { FastifyReply } from 'fastify';

export interface JobResponse {
  readonly status: number;
  readonly body: object;
}

const SILENCE_MS_MAX = 10_000;

/** `response` never rejects. The job continues if the client leaves. */
export async function sendWhenDone<Reply extends FastifyReply>(
  typed: Reply,
  response: Promise<JobResponse>,
): Promise<Reply> {
  const reply = (typed as FastifyReply).type('application/json; charset=utf-8');
  let stream: PassThrough | undefined;
  const timer = setInterval(() => {
    // Without the header, nginx would hold the blanks back.
    if (stream === undefined) void reply.header('x-accel-buffering', 'no').send((stream = new PassThrough()));
    stream.write(' ');
  }, SILENCE_MS_MAX).unref();
  const { status, body } = await response;
  clearInterval(timer);
  if (stream === undefined) void reply.code(status).send(JSON.stringify(body));
  else stream.end(JSON.stringify(body));
  return typed;
}
