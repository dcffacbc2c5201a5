/** Parses the expiry times of requests. */
import { invalidRequest } from '../base/http-failure.ts';

/** As milliseconds these are in the spring of 1970; as seconds they are 2001 to 2286. */
const [SECONDS_MIN, SECONDS_MAX] = [1e9, 1e10];

/** The time of a store, in milliseconds since the epoch. */
export interface Clock {
  now(): number;
}

/** `ttl` is in seconds, and `time` in milliseconds since the epoch; `name` is that of `time`. Throws `SERVER_REQUEST_INVALID`. */
export function expiryOf(
  clock: Clock,
  ttl: number | undefined,
  time: number | undefined,
  name: string,
): number | undefined {
  if (ttl === undefined) return checkedTime(time, name);
  if (time !== undefined) throw invalidRequest(`ttl cannot be used with ${name}`);
  return clock.now() + Math.ceil(ttl * 1000);
}

/** Refuses a time that can only be in seconds: it would expire at once. */
export function checkedTime(time: number | undefined, name: string): number | undefined {
  if (time === undefined || time < SECONDS_MIN || time > SECONDS_MAX) return time;
  throw invalidRequest(
    `${name} must be Unix time in milliseconds, but looks like seconds; multiply it by 1000`,
  );
}
