/** `/watch`: changes as server-sent events, each once and in order, over reconnects too. */
import { positionOf, sequenceOf } from '@htkv/store/internal';
import { Type } from 'typebox';

import { HttpFailure } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { bytesOfQuery } from '../wire/byte-text.ts';
import { ChangeEvents } from '../wire/change-events.ts';
import { isEventSource, RECONNECT_BODY, reconnectHeaders } from '../wire/event-source.ts';
import { FailureSchema, rangeOf, rangeQuery } from './route-schemas.ts';

const WatchQuery = rangeQuery({
  key: Type.Optional(Type.String({ description: 'One key, instead of a range.' })),
  since: Type.Optional(
    Type.String({
      description:
        'Start after this `sequence`. Default: only new changes. `Last-Event-ID` takes precedence.',
    }),
  ),
  values: Type.Optional(Type.Boolean({ description: 'Set to `false` to omit values.' })),
  expiry: Type.Optional(Type.Boolean({ description: 'Also send an `expire` event when an entry expires.' })),
  access_token: Type.Optional(
    Type.String({
      description: 'API token, for `EventSource` clients that cannot send headers. Proxies may log it.',
    }),
  ),
});

const Events = {
  description: 'A stream of events, until the client disconnects.',
  content: { 'text/event-stream': { schema: Type.Unsafe<ChangeEvents>({ type: 'string' }) } },
};

export function addWatchRoutes(
  server: HttpServer,
  { dataFor, watches, memory, access, onStop, cluster, origins }: ServerContext,
): void {
  server.route({
    method: 'GET',
    url: '/watch',
    schema: {
      operationId: 'watch',
      tags: ['changes'],
      summary: 'Follow changes',
      description:
        'Streams `set`, `delete` and optionally `expire` as server-sent events. The event ' +
        'data is the entry, and the event id is its position.',
      heeds: ['Last-Event-ID'],
      querystring: WatchQuery,
      response: { 200: Events, '4xx': FailureSchema },
    },
    exposeHeadRoute: false,
    onSend: ({ headers }, reply, payload, done) => {
      if (reply.statusCode !== 503 || !isEventSource(headers)) return done(null, payload);
      void reply.code(200).headers(reconnectHeaders(headers, origins));
      return done(null, RECONNECT_BODY);
    },
    handler: async (request, reply) => {
      const { key, since, encoding, values = true, expiry, ...query } = request.query;
      const { exchange } = request;
      const data = dataFor(request);
      const position = positionOf((request.headers['last-event-id']?.toString() ?? since) || undefined);
      const filter =
        key === undefined ? rangeOf({ ...query, encoding }) : { key: bytesOfQuery(key, encoding, 'key') };
      const check = (): void => data.requireWatch(filter);
      // First, so that a refused watch ends no other.
      check();
      exchange.onEnd(watches.takeFor(exchange));
      // The id may be from a node that is ahead of this one.
      if (cluster !== undefined && Number(sequenceOf(position)) > cluster.position) await cluster.reach();
      const events = await ChangeEvents.open(
        data.watch({
          ...filter,
          ...(position === undefined ? {} : { since: position }),
          ...(expiry === true && { expiry }),
        }),
        {
          encoding,
          hasValues: values,
          visible: (changes) => data.visible(changes),
          recheck: () => access.recheck(request, check),
          hold: (bytes) => {
            // Asking again would never help.
            if (bytes > memory.most)
              throw new HttpFailure(
                413,
                'SERVER_BODY_TOO_LARGE',
                'the changes to send are larger than the memory limit MAX_BODIES_MB; raise it on the server',
              );
            data.hold(bytes);
          },
        },
      );
      access.follow(request, { check, fail: (error) => events.fail(error) });
      exchange.onEnd(onStop(() => events.stop()));
      exchange.onEnd(() => events.destroy());
      return reply
        .headers({
          'content-type': 'text/event-stream; charset=utf-8',
          'cache-control': 'no-store',
          'x-accel-buffering': 'no',
        })
        .send(events);
    },
  });
}
