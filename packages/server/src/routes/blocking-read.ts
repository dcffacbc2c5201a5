/** `GET /values/<key>?wait=`: waits until a value differs from the one that the client has. */
import { setTimeout as delay } from 'node:timers/promises';

import { LinkedAbort, ResumingWatch } from '@htkv/store/internal';
import type { FastifyRequest } from 'fastify';

import type { ServerContext } from '../context/server-context.ts';
import type { UserData } from '../data/user-data.ts';
import { evaluateRead } from '../wire/entity-tag.ts';

/** The time that a client has for its response afterwards. */
const SILENCE_MS = 120_000;
/** How often the key is read where changes cannot be followed. */
const POLL_MS = 200;

/**
 * Resolves when the value no longer matches `If-None-Match`, or without that header when it exists; at the latest after `seconds`,
 * or when the server stops. Rejects if the caller loses the permission.
 */
export async function awaitChange(
  request: FastifyRequest,
  key: Uint8Array,
  seconds: number,
  { dataFor, access, watches, onStop, clock }: ServerContext,
): Promise<void> {
  const { exchange, headers } = request;
  const data = dataFor(request);
  data.requireKey('read', key);
  const over = new AbortController();
  const end = (): void => over.abort();
  let round: LinkedAbort | undefined;
  const wake = (): void => round?.abort();
  // Start the watch before the first read, so that no change is missed between the two.
  const watch = data.canWatch ? new ResumingWatch(data, { key }, { onChange: wake, onGap: wake }) : undefined;
  void watch?.ended.then(end);
  exchange.onEnd(() => watch?.stop());
  exchange.onEnd(watches.takeFor(exchange));
  exchange.onEnd(end);
  exchange.onEnd(onStop(end));
  exchange.response.setTimeout(seconds * 1000 + SILENCE_MS);
  access.follow(request, { check: () => data.requireKey('read', key), fail: end });
  const endsAt = performance.now() + seconds * 1000;
  while (!over.signal.aborted && performance.now() < endsAt) {
    round?.release();
    round = new LinkedAbort(over.signal);
    const header = await headerOf(data, key);
    const isKnown =
      headers['if-none-match'] === undefined
        ? header === undefined
        : evaluateRead(headers, header?.version) === 'notModified';
    if (!isKnown) break;
    // An expiry writes nothing to the log, so wake up at the expiry time too.
    const leftMs = Math.min(
      endsAt - performance.now(),
      (header?.expiresAt ?? Infinity) - clock.now(),
      watch === undefined ? POLL_MS : Infinity,
    );
    await delay(Math.max(1, leftMs), undefined, { signal: round.signal }).catch(() => undefined);
  }
  await access.recheck(request);
}

/** Reads a key's version and expiry. No value stays in memory while the request waits. */
async function headerOf(
  data: UserData,
  key: Uint8Array,
): Promise<{ readonly version: number; readonly expiresAt: number | undefined } | undefined> {
  if (!data.canWatch) {
    const [item] = (await data.keyPage({ gte: key, lte: key }, { limit: 1, bytesMax: 0 })).items;
    return item && { version: item[1], expiresAt: undefined };
  }
  const found = (await data.coldHead(key)) ?? (await data.getEntry(key));
  data.hold(0);
  return found && { version: found.version, expiresAt: found.expiresAt };
}
