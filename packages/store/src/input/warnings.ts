/**
 * Process warnings about input that is probably a mistake, but has to stay accepted. Programs that pass an unknown option to a call
 * that was released without a check have to keep running; new calls use `checkKnownOptions`, which refuses it.
 */
import { ArgumentTypeError, withoutControls } from '@htkv/state';

export interface OptionRules {
  /** The options that the call supports. */
  readonly known?: readonly string[];
  /** Unsupported options that would change the result, each with advice on what to use instead. */
  readonly refused?: Readonly<Record<string, string>>;
  /**
   * Options that normally throw but only cause a warning here, because a higher layer may have handled them.
   */
  readonly tolerated?: readonly string[];
  /** The advice to include in the warning when a number or string is passed in place of the options. */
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
 * Throws a `TypeError` for an option listed in `refused`, and for an unknown option that would change the
 * result of other calls, unless it is `false`. Other unknown options emit the process warning
 * `HTKV_UNKNOWN_OPTION`, once per call and name. Properties that are `undefined` are ignored, as is anything
 * other than a plain object, such as the index that `forEach` passes.
 */
export function checkReleasedOptions(options: unknown, call: string, rules: OptionRules = {}): void {
  if (rules.insteadOfValue !== undefined && (typeof options === 'number' || typeof options === 'string')) {
    const ignored = `${call} ignores a ${typeof options} passed instead of an options object`;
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

/** Both may come from an error of the application, and so from its users. */
export function emitWarning(givenCode: string | undefined, text: string): void {
  const [code, message] = [givenCode && withoutControls(givenCode), withoutControls(text)];
  // Browsers have only a console.
  const { process: runtime, console: log } = globalThis as Partial<typeof globalThis>;
  if (runtime?.emitWarning === undefined) log?.warn(code === undefined ? message : `[${code}] ${message}`);
  else runtime.emitWarning(message, { code });
}
