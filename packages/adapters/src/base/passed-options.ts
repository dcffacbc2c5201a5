/** Options that a framework passes through. Its plugins and other drivers have their own, so an unknown one may be no mistake. */
import { warnOnce } from '@htkv/store/internal';

import { argumentTypeError } from './argument-type-error.ts';

export interface OptionRules {
  readonly known?: readonly string[];
  /** Unsupported options, each with advice on what to use instead. */
  readonly refused?: Readonly<Record<string, string>>;
  /** Options that would change the result, but that a plugin may have handled. */
  readonly tolerated?: readonly string[];
}

/** Options, ours and those of other stores, that select keys or decide whether and how long a write counts. */
const CHANGING_RESULTS: ReadonlySet<string> = new Set(
  [
    ['ttl', 'expiresAt', 'ifAbsent', 'ifPresent', 'ifVersion', 'readOnly'],
    ['prefix', 'keyPrefix', 'gt', 'gte', 'lt', 'lte', 'start', 'end', 'limit', 'reverse'],
  ].flat(),
);

/** Throws a `TypeError` for an option that is `refused` or would change the result, unless it is `false`. Warns once of any other. */
export function checkPassedOptions(options: unknown, call: string, rules: OptionRules = {}): void {
  if (Object.prototype.toString.call(options) !== '[object Object]') return;
  const { known = [], refused = {}, tolerated = [] } = rules;
  for (const [name, value] of Object.entries(options as object)) {
    if (value === undefined || known.includes(name)) continue;
    const shown = JSON.stringify(name);
    const changesResults = value !== false && CHANGING_RESULTS.has(name) && !tolerated.includes(name);
    if (changesResults || Object.hasOwn(refused, name)) {
      const advice = Object.hasOwn(refused, name) ? `: ${refused[name]}` : '';
      throw argumentTypeError(`${call} does not support the option ${shown}${advice}`);
    }
    warnOnce(
      'HTKV_UNKNOWN_OPTION',
      `${call} ignores the option ${shown}; valid options: ${known.join(', ')}`,
    );
  }
}
