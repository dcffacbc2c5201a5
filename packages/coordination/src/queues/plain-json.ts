/** The encoding of jobs unless another is given: JSON that comes back as it was added. */
import { ArgumentTypeError } from '@htkv/state';
import { encodings, type Encoding } from '@htkv/store';

/** Also refuses a `Date`, and all else with `toJSON`: the handler would get text where its type promises an object. */
export const PLAIN_JSON: Encoding<unknown> = {
  encode(data) {
    const text = encodings.json.encode(data);
    requirePlain(data, 'data');
    return text;
  },
  decode: (bytes) => encodings.json.decode(bytes),
};

function requirePlain(value: unknown, path: string): void {
  if (typeof value !== 'object' || value === null) return;
  if (typeof (value as { readonly toJSON?: unknown }).toJSON === 'function') {
    const advice = 'convert it, or open the queue with an encoding such as structured()';
    throw new ArgumentTypeError(
      `expected plain JSON, got a Date or another object with toJSON at ${path}: ${advice}`,
    );
  }
  for (const [name, member] of Object.entries(value))
    if (typeof member === 'object') requirePlain(member, `${path}.${name}`);
}
