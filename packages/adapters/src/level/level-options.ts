/** Checks the options that `abstract-level` passes on: its own, and whatever else the caller has given. */
import { checkPassedOptions, type OptionRules } from '../base/passed-options.ts';

const ENCODINGS = ['keyEncoding', 'valueEncoding'];
const RANGE = ['gt', 'gte', 'lt', 'lte', 'limit', 'reverse'];
const USE_A_PREFIXED_VIEW = 'pass prefixed(store, prefix), or use a sublevel';

/** Level's hooks and plugins take options of their own in a call, so one of them may have honoured these. */
const PLUGIN_OPTIONS = ['ttl', 'expiresAt'];
/**
 * A range means nothing to a call that names its keys. Reads and writes tolerate the same options, because
 * `checkedLast` does not distinguish them.
 */
const TOLERATED_WITH_KEYS = [...PLUGIN_OPTIONS, ...RANGE, 'start', 'end'];
/** The bounds of earlier versions of Level. */
const OLD_BOUNDS = {
  start: 'use gte instead (lte with reverse: true)',
  end: 'use lte instead (gte with reverse: true)',
};

/** `fillCache` and the high-water marks are hints to `classic-level`, which libraries pass by themselves. */
const READ = [...ENCODINGS, 'snapshot', 'fillCache'];

type Call = 'read' | 'write' | 'iterator' | 'clear';

const RULES: Readonly<Record<Call, OptionRules>> = {
  read: { known: READ, tolerated: TOLERATED_WITH_KEYS },
  write: { known: [...ENCODINGS, 'sync', 'sublevel'], tolerated: TOLERATED_WITH_KEYS },
  iterator: {
    known: [...READ, ...RANGE, 'keys', 'values', 'signal', 'highWaterMark', 'highWaterMarkBytes'],
    refused: OLD_BOUNDS,
    tolerated: PLUGIN_OPTIONS,
  },
  clear: { known: [...ENCODINGS, ...RANGE, 'snapshot', 'sync'], refused: OLD_BOUNDS },
};

/** `abstract-level` passes one object to all calls that have no options, so these cost one comparison. */
let checkedLast: object | undefined;

/** Throws a `TypeError` for an option that `call` refuses. */
export function checkCallOptions(options: object, call: Call): void {
  if (options === checkedLast) return;
  checkPassedOptions(options, `an HtkvLevel ${call} call`, RULES[call]);
  checkedLast = options;
}

/** Conditional-write properties that code written for other stores may set on a batch operation. */
export interface Conditions {
  readonly ifAbsent?: unknown;
  readonly ifPresent?: unknown;
  readonly ifVersion?: unknown;
}

/**
 * Throws a `TypeError` if an operation has a condition. Other members are not checked: batches are long, and
 * plugins add their own.
 */
export function checkUnconditional({ ifAbsent, ifPresent, ifVersion }: Conditions): void {
  if (ifAbsent === undefined && ifPresent === undefined && ifVersion === undefined) return;
  checkPassedOptions({ ifAbsent, ifPresent, ifVersion }, 'an HtkvLevel batch operation');
}

/** Throws a `TypeError` for an option that the constructor or `open` refuses. */
export function checkDatabaseOptions(options: object, isPath: boolean): void {
  const { errorIfExists, readOnly } = (options ?? {}) as { errorIfExists?: unknown; readOnly?: unknown };
  const known = [...ENCODINGS, 'durability', 'createIfMissing', 'passive', 'timeout'];
  if (isPath || errorIfExists !== true) known.push('errorIfExists');
  const refused = {
    prefix: USE_A_PREFIXED_VIEW,
    base: USE_A_PREFIXED_VIEW,
    namespace: USE_A_PREFIXED_VIEW,
    errorIfExists: 'pass a path instead of an open store',
    ...(readOnly === true && { readOnly: 'pass an engine that was opened with readOnly' }),
  };
  checkPassedOptions(options, 'HtkvLevel', { known, refused });
}
