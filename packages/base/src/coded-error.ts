/**
 * The error classes of all layers.
 *
 * There are three kinds of failure. A wrong argument is a `TypeError` or `RangeError`, with a code as well
 * ({@link ArgumentTypeError}, {@link ArgumentRangeError}). An operating error is a {@link CodedError}. A bug in the
 * code is an `InvariantError` (see `assert.ts`). Callers compare `error.code`, never `instanceof`, because two copies
 * of a package may be installed side by side. A message may contain the text of users, so its control characters are escaped.
 */
import { withoutControls } from './without-controls.ts';

/**
 * Structured details of an error, such as a path or an offset. They never contain a key, a value or a secret.
 */
export type ErrorDetails = Readonly<Record<string, string | number | boolean | undefined>>;

export interface CodedErrorOptions {
  readonly details?: ErrorDetails;
  readonly cause?: unknown;
  /** What to do about the problem. The message becomes `problem; remedy`. */
  readonly remedy?: string | undefined;
}

/** An operating error with a stable `code`; every code is listed in `docs/errors.md`. */
export class CodedError<Code extends string = string> extends Error {
  readonly code: Code;
  readonly details: ErrorDetails;
  /** The advice that ends the message, if it was given separately. */
  declare readonly remedy?: string;

  constructor(code: Code, problem: string, options: CodedErrorOptions = {}) {
    const { cause, details } = options;
    const remedy = safeMessage(options.remedy);
    super(
      safeMessage(remedy === undefined ? problem : `${problem}; ${remedy}`),
      cause === undefined ? undefined : { cause },
    );
    this.name = 'CodedError';
    this.code = code;
    this.details = Object.freeze({ ...details });
    // Not enumerable, so that a printed error does not repeat it.
    if (remedy !== undefined) Object.defineProperty(this, 'remedy', { value: remedy });
  }

  /** The message without {@link remedy}. */
  get problem(): string {
    return this.remedy === undefined ? this.message : this.message.slice(0, -`; ${this.remedy}`.length);
  }

  /** The same failure with advice that suits another caller, or with none. */
  withRemedy(remedy: string | undefined): CodedError<Code> {
    return new CodedError(this.code, this.problem, { details: this.details, cause: this.cause, remedy });
  }
}

/** The `code` of any error that has one, such as those of Node; `undefined` without one. */
export function errorCode(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null || !('code' in error)) return undefined;
  return typeof error.code === 'string' ? error.code : undefined;
}

/** An argument has the wrong type. Code `VALIDATION_TYPE`. */
export class ArgumentTypeError extends TypeError {
  readonly code = 'VALIDATION_TYPE';

  constructor(message?: string, options?: ErrorOptions) {
    super(safeMessage(message), options);
  }
}

/** An argument has the right type, but is out of range. Code `VALIDATION_RANGE`. */
export class ArgumentRangeError extends RangeError {
  readonly code = 'VALIDATION_RANGE';

  constructor(message?: string, options?: ErrorOptions) {
    super(safeMessage(message), options);
  }
}

function safeMessage(message: string | undefined): string | undefined {
  return typeof message === 'string' ? withoutControls(message) : message;
}
