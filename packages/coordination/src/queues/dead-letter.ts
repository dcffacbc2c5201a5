/** What a dead letter keeps of an error. A handler may throw anything, even what throws when it is read. */
import { textOf } from './job-key.ts';

export interface DeadLetter {
  readonly attempts: number;
  readonly error: string;
  readonly code?: string | undefined;
}

const MESSAGE_LENGTH_MAX = 2_000;
const CODE_LENGTH_MAX = 100;
/** The most errors in one message. Causes may form a cycle. */
const ERRORS_MAX = 8;
const OPAQUE = '[object Object]';
const WITHOUT_SPACE: DeadLetter = {
  attempts: 0,
  error: 'the error message was not stored because the namespace is full',
  code: 'NAMESPACES_FULL',
};

export function encodeLetter(attempts: number, error: unknown): string {
  const letter: DeadLetter = { attempts, error: messageOf(error), code: codeOf(error) };
  return JSON.stringify(letter);
}

export function decodeLetter(value: Uint8Array): DeadLetter {
  return value.length === 0 ? WITHOUT_SPACE : (JSON.parse(textOf(value)) as DeadLetter);
}

/** Its message, followed by those of its causes and of the members of an `AggregateError`. */
export function messageOf(error: unknown): string {
  const messages = chainOf(error).map((each) => ownMessageOf(each).slice(0, MESSAGE_LENGTH_MAX));
  const message = messages.filter((each) => each !== '').join(': ');
  return message.slice(0, MESSAGE_LENGTH_MAX) || 'an error without a message';
}

function codeOf(error: unknown): string | undefined {
  for (const each of chainOf(error)) {
    const code = memberOf(each, 'code');
    if (['string', 'number', 'bigint'].includes(typeof code)) return String(code).slice(0, CODE_LENGTH_MAX);
  }
  return undefined;
}

function chainOf(error: unknown): unknown[] {
  const chain = new Set([error]);
  for (const each of chain) {
    const errors = memberOf(each, 'errors');
    const members = Array.from({ length: ERRORS_MAX }, (_, index) =>
      typeof errors === 'object' ? memberOf(errors, index) : undefined,
    );
    for (const inner of [memberOf(each, 'cause'), ...members])
      if (inner !== undefined && inner !== null && chain.size < ERRORS_MAX) chain.add(inner);
  }
  return [...chain];
}

function ownMessageOf(error: unknown): string {
  const message = memberOf(error, 'message');
  try {
    if (typeof message === 'string') return message;
    const text = memberOf(error, 'toString') === undefined ? OPAQUE : String(error);
    return typeof error === 'object' && text.includes(OPAQUE) ? jsonOf(error) : text;
  } catch {
    return '';
  }
}

/** Tolerates cycles and bigints. */
function jsonOf(value: unknown): string {
  const seen = new Set<unknown>();
  const text = JSON.stringify(value, (_, member: unknown) => {
    if (typeof member === 'bigint') return String(member);
    if (typeof member !== 'object' || member === null) return member;
    if (seen.has(member)) return undefined;
    seen.add(member);
    return member;
  }) as string | undefined;
  return text ?? '';
}

function memberOf(value: unknown, name: string | number): unknown {
  try {
    return Reflect.get(Object(value) as object, name);
  } catch {
    return undefined;
  }
}
