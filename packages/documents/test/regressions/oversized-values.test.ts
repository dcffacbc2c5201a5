/** Proves that a value which is small in memory, but endless or huge when encoded, is refused after little work. */
import { collection, structured } from '@htkv/documents';
import { encodings } from '@htkv/store';
import { describe, expect, test } from 'vitest';

import { codeOf, trialEngine } from '../trial-engine.ts';

interface Post {
  id: number;
  part?: unknown;
}

/** Far less than the 2 ** 28 that a pass up to the limit would take. */
const READS_MAX = 2 ** 19;
let reads = 0;

/** Ends a pass that would otherwise not end. */
function counted<Value extends object>(target: Value, name: string | number, value: unknown): Value {
  const get = (): unknown => {
    if ((reads += 1) > READS_MAX) throw new Error('too much work');
    return value;
  };
  return Object.defineProperty(target, name, { get, enumerable: true });
}

function doubled(pair: (half: unknown) => unknown, levels = 30): unknown {
  return Array.from({ length: levels }).reduce(pair, counted({}, 'leaf', 'some text that fills the block'));
}

function repeated(part: unknown): unknown[] {
  return Array.from({ length: 9_000 }, () => part);
}

function sparse(length: number): unknown[] {
  return counted([], length - 1, true);
}

function cycles(): unknown {
  const users = Array.from({ length: 12 }, () => ({}));
  for (const user of users) counted(user, 'friends', [...users]);
  return users;
}

const PARTS: Record<string, [make: () => unknown, code: string]> = {
  cycles: [cycles, 'DOCUMENTS_INVALID'],
  'shared arrays': [() => doubled((half) => [half, half]), 'VALIDATION_RANGE'],
  'shared objects': [() => doubled((half) => ({ left: half, right: half }), 60), 'VALIDATION_RANGE'],
  'shared maps': [() => doubled((half) => new Map([[half, half]])), 'VALIDATION_RANGE'],
  'a shared string': [() => repeated(counted({}, 'text', 'a'.repeat(1e6))), 'VALIDATION_RANGE'],
  'shared bytes': [() => new Set([repeated(new Uint8Array(1e6))]), 'VALIDATION_RANGE'],
  'a sparse array': [() => sparse(4e9), 'VALIDATION_RANGE'],
  'an array too long to be read': [() => [1n, sparse(2e8)], 'VALIDATION_RANGE'],
  'several sparse arrays': [() => [sparse(1e8), sparse(1e8), sparse(1e8)], 'VALIDATION_RANGE'],
};

function schemaOf(validate: (value: Post) => unknown) {
  return { '~standard': { version: 1, validate } } as never;
}

const key = (post: Post): number => post.id;
const OPTIONS = {
  'an index': { indexes: { id: key } },
  'a schema': { schema: schemaOf((post) => ({ value: { ...post, isSeen: true } })) },
  'an asynchronous schema': { schema: schemaOf(async (value) => ({ value })), compression: true },
};

describe.for(Object.entries(PARTS))('%s', ([, [make, code]]) => {
  test.for(Object.entries(OPTIONS))('is refused by a collection with %s', async ([, options]) => {
    const posts = await collection(trialEngine(), 'posts', { key, ...options });
    const part = make();
    const expectRefusal = async (write: () => Promise<unknown>): Promise<void> => {
      reads = 0;
      expect([await codeOf(write()), reads < READS_MAX]).toEqual([code, true]);
    };
    await expectRefusal(() => posts.put({ id: 1, part }));
    await posts.put({ id: 1 });
    await expectRefusal(() => posts.update(1, (post) => ({ ...Object.assign(post, { part }) })));
  });

  test('may be removed by an asynchronous schema', async () => {
    const schema = schemaOf(async ({ id }) => ({ value: { id } }));
    const posts = await collection(trialEngine(), 'posts', { key, schema });
    reads = 0;
    await posts.put({ id: 1, part: make() });
    await posts.update(1, (post) => ({ ...post, part: make() }));
    expect([await posts.get(1), reads < READS_MAX]).toEqual([{ id: 1 }, true]);
  });
});

test.for(['shared arrays', 'shared objects', 'a shared string'])('JSON refuses %s', (name) => {
  reads = 0;
  expect(() => encodings.json.encode(PARTS[name]![0]())).toThrow(RangeError);
});

test('large values with shared parts and holes are stored if they fit', () => {
  const value = { tree: doubled((half) => [half, half], 15), seen: sparse(2_000) };
  reads = 0;
  const read = structured<typeof value>().decode(structured().encode(value) as Uint8Array);
  expect([JSON.stringify(read.tree), read.seen[1_999]]).toEqual([encodings.json.encode(value.tree), true]);
});
