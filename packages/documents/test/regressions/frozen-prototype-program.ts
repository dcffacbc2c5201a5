/** Stores and reads values whose names are those of a frozen `Object.prototype`. Prints how many came back. */
import { deepStrictEqual } from 'node:assert';

import { compressed, structured } from '@htkv/documents';
import { encodings, valueBytes, type Encoding } from '@htkv/store';

const names = Object.getOwnPropertyNames(Object.prototype).filter((name) => name !== '__proto__');

function expectBack(encoding: Encoding<unknown>, value: unknown): void {
  deepStrictEqual(encoding.decode(valueBytes(encoding.encode(value))), value);
}

/** Often enough for a generated reader, and then with other last names, which leave that reader halfway. */
function readShapes(first: string): void {
  for (let count = 0; count < 2_000; count += 1)
    expectBack(structured(), { [first]: 1, toString: 'a', b: 2 });
  for (const name of names) expectBack(structured(), { [first]: 1, toString: 'a', [name]: 2 });
}

readShapes('valueOf');
Object.freeze(Object.prototype);
readShapes('valueOf');
readShapes('isPrototypeOf');
for (const name of names) {
  const plain = { first: 1, [name]: { [name]: [{ [name]: 2 }] }, [` ${name}`]: ' text', ' ': 3 };
  expectBack(encodings.json, plain);
  const map = new Map<unknown, unknown>([name, ` ${name}`, 1, plain].map((key) => [key, plain]));
  // Each but the first needs the general decoder.
  for (const other of [map, 2n ** 70n, new Float64Array(2), '\ufeffmark', '\ufffd'])
    for (const encoding of [structured(), compressed(structured())])
      expectBack(encoding, {
        ...plain,
        other,
        map,
        set: new Set([plain]),
        at: new Date(5),
        bytes: Uint8Array.of(1),
      });
}
process.stdout.write(`${names.length}\n`);
