/** `/watch`: changes as server-sent events, each once and in order, over reconnects too. */
import { finished } from 'node:stream';

import type { Position } from '@htkv/engine';
import { Type } from 'typebox';

import { HeldMemory } from '../access/held-memory.ts';
import type { HttpServer } from '../schema-types.ts';
import type { ServerContext } from '../server-context.ts';
import { ChangeEvents } from '../wire/change-events.ts';
import { bytesOfQuery } from '../wire/byte-text.ts';
import { FailureSchema, rangeOf, rangeQuery } from './route-schemas.ts';

const WatchQuery = rangeQuery({
  key: Type.Optional(Type.String({ description: 'One key, instead of a range.' })),
  since: Type.Optional(
    Type.String({
      description: 'The `sequence` behind which to begin; now unless given. `Last-Event-ID` goes first.',
    }),
  ),
});

const Events = {
  description: 'The events, until the client leaves.',
  content: { 'text/event-stream': { schema: Type.Unsafe<ChangeEvents>({ type: 'string' }) } },
};

export function addWatchRoutes(server: HttpServer, { dataFor, watches, memory }: ServerContext): void {
  const running = new Set<ChangeEvents>();
  // A server that stops waits for the end of every answer.
  server.addHook('preClose', async () => {
    for (const events of running) events.stop();
  });

  server.route({
    method: 'GET',
    url: '/watch',
    schema: {
      tags: ['changes'],
      summary: 'Follow changes',
      description:
        'Events `set` and `delete`, whose data is an entry. The id of an event is its place in the commit order.',
      querystring: WatchQuery,
      response: { 200: Events, '4xx': FailureSchema },
    },
    exposeHeadRoute: false,
    handler: async (request, reply) => {
      const { key, since, encoding, ...query } = request.query;
      const data = dataFor(request);
      const { raw } = reply;
      finished(raw, watches.take());
      const held = new HeldMemory(memory, raw);
      const position = positionOf(request.headers['last-event-id']?.toString() ?? since);
      const watch = data.watch({
        ...(key === undefined
          ? rangeOf({ ...query, encoding })
          : { key: bytesOfQuery(key, encoding, 'key') }),
        ...(position === undefined ? {} : { since: position }),
      });
      const events = await ChangeEvents.open(watch, {
        encoding,
        visible: (changes) => data.visible(changes),
        hold: (bytes) => held.hold(bytes + raw.writableLength),
      });
      raw.on('drain', () => events.readableLength === 0 && held.hold(0));
      running.add(events);
      events.once('close', () => running.delete(events));
      return reply
        .headers({
          'content-type': 'text/event-stream',
          'cache-control': 'no-store',
          'x-accel-buffering': 'no',
        })
        .send(events);
    },
  });
}

function positionOf(text: string | undefined): Position | undefined {
  if (text === undefined || text === '') return undefined;
  return /^\d{1,16}$/.test(text) ? Number(text) : text;
}
