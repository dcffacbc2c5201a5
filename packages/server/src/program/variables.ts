/** Reads environment variables. A wrong one throws `SERVER_CONFIG`, with a message that names it. */
import { readFileSync } from 'node:fs';

import { CodedError } from '@htkv/engine';

export type Environment = Readonly<Record<string, string | undefined>>;

export function configFailure(message: string): CodedError {
  return new CodedError('SERVER_CONFIG', message);
}

export function numberOf(env: Environment, name: string, least: number, most: number): number | undefined {
  const text = env[name];
  if (text === undefined) return undefined;
  const value = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= least && value <= most) return value;
  throw wrong(name, `an integer from ${least} to ${most}`, text);
}

export function choiceOf(env: Environment, name: string, choices: readonly string[]): string | undefined {
  const text = env[name];
  if (text === undefined || choices.includes(text)) return text;
  throw wrong(name, `one of ${choices.join(', ')}`, text);
}

/** The items of a comma-separated variable. */
export function listOf(
  env: Environment,
  name: string,
  isRight: (item: string) => boolean,
  expected: string,
): readonly string[] | undefined {
  const items = env[name]?.split(',').map((item) => item.trim());
  if (items?.every(isRight) !== false) return items;
  throw wrong(name, expected, env[name]!);
}

export function scaled(value: number | undefined, unit: number): number | undefined {
  return value === undefined ? undefined : value * unit;
}

export function contentOf(path: string, name: string): Uint8Array {
  try {
    return readFileSync(path);
  } catch (error) {
    throw configFailure(`cannot read ${name}: ${(error as Error).message}`);
  }
}

export function wrong(name: string, expected: string, text: string): CodedError {
  return configFailure(`${name} must be ${expected}, received ${JSON.stringify(text)}`);
}
