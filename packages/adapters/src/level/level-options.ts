/** Checks the options that `abstract-level` passes on: its own, and whatever else the caller has given. */
import { checkReleasedOptions, type OptionRules } from '@htkv/engine/store';

const ENCODINGS = ['keyEncoding', 'valueEncoding'];
const RANGE = ['gt', 'gte', 'lt', 'lte', 'limit', 'reverse'];
const USE_A_PART = 'pass prefixed(store, prefix), or use a sublevel';

/** Hooks and plugins of Level take options of their own with a call, so one of them may have honoured these. */
const OF_PLUGINS = ['ttl', 'expiresAt', 'ifAbsent', 'ifPresent', 'ifVersion', 'prefix', ...RANGE];

/** `fillCache` and the high-water marks are hints to `classic-level`, which libraries pass by themselves. */
const READ = [...ENCODINGS, 'snapshot', 'fillCache'];

type Call = 'read' | 'write' | 'iterator' | 'clear';

const RULES: Readonly<Record<Call, OptionRules>> = {
  read: { known: READ, tolerated: OF_PLUGINS },
  write: { known: [...ENCODINGS, 'sync', 'sublevel'], tolerated: OF_PLUGINS },
  iterator: {
    known: [...READ, ...RANGE, 'keys', 'values', 'signal', 'highWaterMark', 'highWaterMarkBytes'],
    tolerated: OF_PLUGINS,
  },
  // With a `prefix` it would delete everything.
  clear: { known: [...ENCODINGS, ...RANGE, 'snapshot', 'sync'] },
};

/** `abstract-level` passes one object to all calls that have no options, so these cost one comparison. */
let checkedLast: object | undefined;

/** Throws a `TypeError`. */
export function checkCallOptions(options: object, call: Call): void {
  if (options === checkedLast) return;
  checkReleasedOptions(options, `${call} of HtkvLevel`, RULES[call]);
  checkedLast = options;
}

/** Of the constructor, and of `open`. Throws a `TypeError`. */
export function checkDatabaseOptions(options: object, isPath: boolean): void {
  const { errorIfExists, readOnly } = (options ?? {}) as { errorIfExists?: unknown; readOnly?: unknown };
  const known = [...ENCODINGS, 'durability', 'createIfMissing', 'passive', 'timeout'];
  if (isPath || errorIfExists !== true) known.push('errorIfExists');
  const refused = {
    prefix: USE_A_PART,
    base: USE_A_PART,
    namespace: USE_A_PART,
    errorIfExists: 'pass a path, for a store exists already',
    ...(readOnly === true && { readOnly: 'pass an engine that was opened with readOnly' }),
  };
  checkReleasedOptions(options, 'HtkvLevel', { known, refused });
}
