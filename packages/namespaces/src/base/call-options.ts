/** The options of the calls of a namespace and of its storage. */
import { checkKnownOptions, type RangeOptions } from '@htkv/store';
import { ArgumentRangeError, ArgumentTypeError, checkTimestamp } from '@htkv/state/internal';
import { checkMilliseconds, plainRange } from '@htkv/store/internal';

export interface SetOptions {
  /** Keeps an existing value instead of replacing it. */
  readonly ifAbsent?: boolean | undefined;
  /** Time to live in milliseconds. An expired entry does not count towards the limits. */
  readonly ttl?: number | undefined;
  /** When the entry expires, in milliseconds since the epoch. Cannot be used with `ttl`. */
  readonly expiresAt?: number | undefined;
  /** The media type of the value, which a server sends as its `Content-Type`. */
  readonly contentType?: string | undefined;
}

export interface LoadOptions {
  /** Which namespace of the file to load. */
  readonly from?: string | undefined;
  /** Replaces a namespace of the same name, once the whole file is checked and on disk. */
  readonly replace?: boolean | undefined;
}

const NO_EXPIRY = 'use set() with { ttl }';
const MEDIA_TYPE = /^[\x21-\x7e][\x20-\x7e]{0,254}$/;
const ON_THE_STORE = 'use namespace.store';

const ADVICE = {
  ttl: NO_EXPIRY,
  expiresAt: NO_EXPIRY,
  ifAbsent: 'use set()',
  ifPresent: ON_THE_STORE,
  ifVersion: ON_THE_STORE,
  version: ON_THE_STORE,
  from: 'use loadNamespace()',
  replace: 'use loadNamespace()',
};

/**
 * Checks the surplus argument of a call that has no options. Such calls pass an item of `arguments`: a
 * declared parameter would keep `keys.map(namespace.get, namespace)` from compiling.
 */
export function checkNoOptions(options: unknown, call: string): void {
  if (options !== undefined && typeof options !== 'number')
    checkKnownOptions(options, [], `the options of ${call}`, ADVICE);
}

/**
 * `update` has no options either. A number after its value is taken for a time to live, not for the index
 * that `map` passes.
 */
export function checkUpdateOptions(options: unknown): void {
  if (typeof options === 'number') throw new ArgumentTypeError(`update takes no time to live; ${NO_EXPIRY}`);
  checkNoOptions(options, 'update');
}

/** Checks the options of `set`, and returns them with `ttl` as `expiresAt`. */
export function checkSetOptions(options: SetOptions | undefined, now: () => number): Omit<SetOptions, 'ttl'> {
  if (options === undefined) return {};
  const known = ['ifAbsent', 'ttl', 'expiresAt', 'contentType'];
  checkKnownOptions(options, known, 'the options of set', ADVICE);
  const { ifAbsent, ttl, expiresAt: given, contentType } = { ...options };
  if (ttl !== undefined) checkTimestamp(ttl, 'ttl');
  if (ttl !== undefined && given !== undefined)
    throw new ArgumentTypeError('ttl cannot be used with expiresAt');
  const expiresAt = ttl === undefined ? given : now() + ttl;
  if (expiresAt !== undefined) checkTimestamp(expiresAt, 'expiresAt');
  checkMilliseconds(given, { now });
  if (contentType !== undefined && typeof contentType !== 'string')
    throw new ArgumentTypeError(`contentType must be a string, received ${typeof contentType}`);
  if (contentType !== undefined && !MEDIA_TYPE.test(contentType))
    throw new ArgumentRangeError('contentType must be 1 to 255 printable ASCII characters');
  return { ifAbsent: checkFlag(ifAbsent, 'ifAbsent'), expiresAt, contentType };
}

/** Leaves the values of the options for the store to check. */
export function checkListOptions(range: RangeOptions = {}): RangeOptions {
  return { ...plainRange(range) };
}

export function checkLoadOptions(options: LoadOptions | undefined): LoadOptions {
  if (options !== undefined) checkKnownOptions(options, ['from', 'replace'], 'the options of loadNamespace');
  const from: unknown = options?.from;
  if (from !== undefined && typeof from !== 'string') {
    throw new ArgumentTypeError(`\`from\` must be a namespace name, received ${typeof from}`);
  }
  return { from, replace: checkFlag(options?.replace, 'replace') };
}

function checkFlag(flag: unknown, name: string): boolean {
  if (flag === undefined || typeof flag === 'boolean') return flag === true;
  throw new ArgumentTypeError(`${name} must be a boolean, received ${typeof flag}`);
}
