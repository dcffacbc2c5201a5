/**
 * The encoding of job data. Nothing records it, but JSON and the CBOR of `structured()` can be told apart, except for a few short numbers:
 * `5` in JSON is -22 in CBOR. Those are written in a longer form that only their own encoding accepts.
 */
import { ArgumentTypeError, joinBytes } from '@htkv/state/internal';
import { encodings, valueBytes, type Encoding } from '@htkv/store';
import { warnOnce } from '@htkv/store/internal';

/** CBOR's tag 55799, which decoders ignore. */
const SELF_DESCRIBED = Uint8Array.of(0xd9, 0xd9, 0xf7);
const JSON_STARTS: ReadonlySet<number | undefined> = new Set(valueBytes('{["-0123456789tfn'));

/** Also refuses a `Date`, and all else with `toJSON`: the handler would get text where its type promises an object. */
export const PLAIN_JSON: Encoding<unknown> = {
  encode(data) {
    const text = encodings.json.encode(data);
    requirePlain(data, 'data');
    return text;
  },
  decode: (bytes) => encodings.json.decode(bytes),
};

/** `structured()` also reads the JSON jobs that are still waiting. Other encodings stay as they are. */
export function jobEncoding(encoding: Encoding<unknown>, queue: string): Encoding<unknown> {
  if (encoding === PLAIN_JSON || encoding.encode === encodings.json.encode) {
    return {
      encode(data) {
        const text = encoding.encode(data) as string;
        return typeof data === 'number' && isAmbiguous(valueBytes(text)) ? `${text} ` : text;
      },
      decode: (bytes) => encoding.decode(bytes),
    };
  }
  if (!(Symbol.for('htkv.decodes-cbor') in Object(Reflect.get(encoding, 'decode')))) return encoding;
  return {
    encode(data) {
      const bytes = valueBytes(encoding.encode(data));
      return isAmbiguous(bytes) ? joinBytes(SELF_DESCRIBED, bytes) : bytes;
    },
    decode(bytes) {
      try {
        if (JSON_STARTS.has(bytes[0])) {
          const data = encodings.json.decode(bytes);
          if (!isAmbiguous(bytes)) return data;
          warnOnce(
            'HTKV_JOB_ENCODING',
            `queue ${JSON.stringify(queue)}: a job added by version 0.4.0 may run with the wrong data: ` +
              'if it was added as a JSON number, the structured() encoding reads it as a different number; ' +
              'finish all JSON jobs before changing the encoding to structured()',
          );
        }
      } catch {
        // It is CBOR with the same first byte.
      }
      return encoding.decode(bytes);
    },
  };
}

/** Whether the bytes begin with a digit, and are one whole integer in CBOR. */
function isAmbiguous(bytes: Uint8Array): boolean {
  const digit = (bytes[0] ?? 0) - 0x30;
  return digit >= 0 && digit <= 9 && bytes.length === Math.max(1, digit - 6);
}

function requirePlain(value: unknown, path: string): void {
  if (typeof value !== 'object' || value === null) return;
  if (typeof (value as { readonly toJSON?: unknown }).toJSON === 'function') {
    const advice = 'convert it, or set the structured() encoding on the queue, in the workers first';
    throw new ArgumentTypeError(
      `job data must be plain JSON, received a Date or another object with toJSON at ${path}; ${advice}`,
    );
  }
  for (const name of Object.keys(value)) {
    const member = (value as Record<string, unknown>)[name];
    if (typeof member === 'object') requirePlain(member, `${path}.${name}`);
  }
}
