/**
 * Process warnings about input that is probably a mistake, but has to stay accepted. Programs that pass an unknown option to a call
 * that was released without a check have to keep running; new calls use `checkKnownOptions`, which refuses it.
 */
import { ArgumentTypeError } from '@htkv/state';

export interface OptionRules {
  /** The options that the call honours. */
  readonly known?: readonly string[];
  /** The options that would change the result and cannot be honoured, each with what to do instead. */
  readonly refused?: Readonly<Record<string, string>>;
  /**
   * The options that only give a warning, although they change results elsewhere: a layer above may have
   * honoured them.
   */
  readonly tolerated?: readonly string[];
  /**
   * The advice in the warning for a number or text instead of the options, where that is a likely mistake.
   */
  readonly insteadOfValue?: string;
}

/** Options, ours and those of other stores, that select keys or decide whether and how long a write counts. */
const CHANGING_RESULTS: ReadonlySet<string> = new Set(
  [
    ['ttl', 'expiresAt', 'ifAbsent', 'ifPresent', 'ifVersion', 'readOnly'],
    ['prefix', 'keyPrefix', 'gt', 'gte', 'lt', 'lte', 'start', 'end', 'limit', 'reverse'],
  ].flat(),
);

/**
 * Throws a `TypeError` for an option that is refused, or that changes results elsewhere, is not known here
 * and is not `false`. Any other unknown one gives a process warning, `HTKV_UNKNOWN_OPTION`, once for each
 * call and name. Anything but a plain object, such as the index that `forEach` passes, holds no options; nor
 * does a member that is `undefined`.
 */
export function checkReleasedOptions(options: unknown, call: string, rules: OptionRules = {}): void {
  if (rules.insteadOfValue !== undefined && (typeof options === 'number' || typeof options === 'string')) {
    const ignored = `${call} ignores a ${typeof options} passed in place of its options`;
    warnOnce('HTKV_UNKNOWN_OPTION', `${ignored}; ${rules.insteadOfValue}`);
  }
  if (typeof options !== 'object' || options === null) return;
  if (Object.prototype.toString.call(options) !== '[object Object]') return;
  const { known = [], refused = {}, tolerated = [] } = rules;
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || known.includes(name)) continue;
    const shown = JSON.stringify(name);
    const changesResults = value !== false && CHANGING_RESULTS.has(name) && !tolerated.includes(name);
    if (changesResults || Object.hasOwn(refused, name)) {
      const advice = Object.hasOwn(refused, name) ? `: ${refused[name]}` : '';
      throw new ArgumentTypeError(`${call} does not support the option ${shown}${advice}`);
    }
    const choice = known.length === 0 ? 'it has no options' : `valid options: ${known.join(', ')}`;
    warnOnce('HTKV_UNKNOWN_OPTION', `${call} ignores the option ${shown}; ${choice}`);
  }
}

/**
 * The most warnings that are emitted: a program that passes data as options would otherwise fill both `given`
 * and its log.
 */
const WARNINGS_MAX = 1000;

const given = new Set<string>();

/** Emits the warning, unless this thread has emitted the same one before. */
export function warnOnce(code: string, message: string): void {
  if (given.has(message) || given.size >= WARNINGS_MAX) return;
  given.add(message);
  emitWarning(code, message);
}

export function emitWarning(code: string, message: string): void {
  // Browsers have only a console.
  const { process: runtime, console: log } = globalThis as Partial<typeof globalThis>;
  if (runtime?.emitWarning === undefined) log?.warn(`[${code}] ${message}`);
  else runtime.emitWarning(message, { code });
}
