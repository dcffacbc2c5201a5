/** The headers that change what a request does, and those of responses, as the declarations of routes name them. */

export const REQUEST_HEADERS = {
  'If-Match': 'The entity tag that the value must have, or `*` if it must be there.',
  'If-None-Match': 'For a write `*`: the key must be absent. For a read, entity tags that the client has.',
  'Idempotency-Key': 'Up to 255 characters. The write is made once, however often it is sent in ten minutes.',
  'Content-Encoding': '`gzip` for a compressed body.',
  Range: 'A part of the value, such as `bytes=0-99`.',
  'If-Range': 'The entity tag for which `Range` holds.',
  'Last-Event-ID': 'The id of the last event that the client has.',
  'Htkv-Consistency': '`linearizable` unless given. With `local` a read is served from the replica at once.',
  Prefer: 'With `respond-async` an unconditional write may get 202 once it is queued at the node.',
  'Htkv-After': 'An `Htkv-Position`: the node catches up to it first.',
} as const;

export const RESPONSE_HEADERS = {
  ETag: 'The version, in quotes.',
  'Htkv-Timestamp': 'The time of the write, in milliseconds since the epoch.',
  'Htkv-Expires-At': 'When the value is gone, in milliseconds since the epoch.',
  'Htkv-Sequence': '`since` for `/watch`: no later change is missed.',
  'Htkv-Left-Out': '`namespaces` if the store has any.',
  'Htkv-Position': 'The position of the node in the commit order of the cluster.',
  'Content-Range': 'The part that the body has.',
  'Idempotency-Replayed': '`true` if this is the first result of a request that was sent before.',
  'Preference-Applied': '`respond-async`.',
  'Retry-After': 'Seconds after which the request may succeed.',
  'X-Request-Id': 'The `reqId` of the request in the log.',
} as const;

export type RequestHeader = keyof typeof REQUEST_HEADERS;
export type ResponseHeader = keyof typeof RESPONSE_HEADERS;

/** A route that writes refuses each of these unless its declaration `heeds` it. Other headers are ignored. */
export const WRITE_HEADERS: readonly string[] = [
  'If-Match',
  'If-None-Match',
  'If-Unmodified-Since',
  'Idempotency-Key',
  'Content-Range',
  'Content-Encoding',
];

/** What a write of one key heeds. */
export const KEY_WRITE_HEADERS: readonly RequestHeader[] = ['If-Match', 'If-None-Match', 'Idempotency-Key'];
