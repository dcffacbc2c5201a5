/** The headers that change what a request does, and those of responses, as the declarations of routes name them. */

export const REQUEST_HEADERS = {
  'If-Match': 'The ETag that the value must have, or `*` if the key must exist.',
  'If-None-Match':
    'For a write, `*` requires that the key does not exist. For a read, the ETags that the client has cached.',
  'Idempotency-Key':
    'A unique id of up to 255 characters. Retries with the same id within ten minutes are applied only once.',
  'Content-Encoding': '`gzip` for a compressed body.',
  Range: 'A part of the value, such as `bytes=0-99`.',
  'If-Range': 'Apply `Range` only if the value has this ETag.',
  'Last-Event-ID': 'The id of the last event that the client received.',
  'Htkv-Consistency':
    '`linearizable` (default), or `local` to read possibly stale data from this node. Checking a token still needs the log.',
  Prefer: 'With `respond-async` an unconditional write may get 202 once it is queued at the node.',
  'Htkv-After': 'The `Htkv-Position` of an earlier response. The node catches up to it before responding.',
} as const;

export const RESPONSE_HEADERS = {
  ETag: 'The version, in quotes.',
  'Htkv-Timestamp': 'The time of the write, in milliseconds since the epoch.',
  'Htkv-Expires-At': 'Expiry as Unix time in milliseconds.',
  'Htkv-Sequence': 'Pass this as `since` to `/watch` to receive all later changes.',
  'Htkv-Left-Out': '`namespaces` if the store has namespaces, which are not exported.',
  'Htkv-Version-Counter': 'The highest version that the store has assigned.',
  'Htkv-Position': 'The position of the node in the commit order of the cluster.',
  'Htkv-Features':
    'What a client may use, separated by commas: `groups` is `/batch/group`, and `link-key` is `key` in `/read/links`.',
  'Content-Range': 'The byte range in the body.',
  'Idempotency-Replayed': '`true` if this is the stored result of an earlier request.',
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
