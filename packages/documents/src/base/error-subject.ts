/**
 * Names the collection and the index in the errors that concern them, and starts their stacks at the failed call. All of it happens
 * in `catch` blocks and rejection handlers, where V8 also finds the functions that await the call.
 */
import { errorCode } from '@htkv/state';
import { withoutControls } from '@htkv/state/internal';

import { rejectedWith } from './rejected-with.ts';

/** Any other error is the application's own, or is about the whole store, and may be shared by the calls of several collections. */
const OWN_CODES = /^(?:DOCUMENTS_|CRYPTO_|VALIDATION_(?:TYPE|RANGE)$|ENGINE_(?:KEY_ABSENT|NOT_DECODABLE)$)/;
const OWN_CLASSES: ReadonlySet<string> = new Set(['CodedError', 'TypeError', 'RangeError']);

type Named = Error & { collection?: string; index?: string };

export class ErrorSubject {
  /** Undefined for plain values and `indexed`, whose errors stay as they are. */
  readonly collection: string | undefined;
  readonly #index: string | undefined;

  constructor(collection: string | undefined, index?: string) {
    this.collection = collection;
    this.#index = index;
  }

  ofIndex(name: string): ErrorSubject {
    return new ErrorSubject(this.collection, name);
  }

  /** For an error that may reach no caller, such as that of a build. One that has a subject keeps it. */
  named<Thrown>(thrown: Thrown): Thrown {
    if (this.collection === undefined || !isOwn(thrown) || thrown.collection !== undefined) return thrown;
    const index = thrown.index ?? this.#index;
    let subject = `collection ${JSON.stringify(this.collection)}`;
    if (index !== undefined && !thrown.message.includes(`index ${withoutControls(JSON.stringify(index))}`))
      subject += `, index ${JSON.stringify(index)}`;
    thrown.message = `${withoutControls(subject)}: ${thrown.message}`;
    thrown.collection = this.collection;
    if (index !== undefined) thrown.index ??= index;
    Error.captureStackTrace(thrown);
    return thrown;
  }

  /** {@link named}, with a stack from here, because the frames below would leave no room for the caller's. */
  readonly forCaller = (thrown: unknown): unknown => {
    const error = this.named(thrown);
    if (this.collection !== undefined && isOwn(error) && error.collection === this.collection)
      Error.captureStackTrace(error, this.forCaller);
    return error;
  };

  readonly rethrow = (thrown: unknown): never => {
    throw this.forCaller(thrown);
  };

  readonly rethrowNamed = (thrown: unknown): never => {
    throw this.named(thrown);
  };

  /** `ready.then(next)` for a call that has to wait. */
  async after<Ready, Result>(
    ready: PromiseLike<Ready>,
    next: (value: Ready) => Promise<Result>,
  ): Promise<Result> {
    try {
      return await next(await ready);
    } catch (error) {
      throw this.forCaller(error);
    }
  }

  /** The trap of a proxy for a promise with several handlers, through which V8 does not trace. Each `await` gets a chain of its own. */
  get(call: Promise<unknown>, name: PropertyKey): unknown {
    if (name !== 'then') return Reflect.get(call, name);
    return (onResult?: (result: unknown) => unknown, onError?: (error: unknown) => unknown) =>
      call.then(onResult, (error: unknown) =>
        rejectedWith(error).catch(this.rethrow).then(onResult, onError),
      );
  }
}

function isOwn(thrown: unknown): thrown is Named {
  return (
    OWN_CODES.test(errorCode(thrown) ?? '') &&
    OWN_CLASSES.has((thrown as Error).name) &&
    Object.isExtensible(thrown)
  );
}
