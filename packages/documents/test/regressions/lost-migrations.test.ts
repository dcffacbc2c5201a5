/** Proves that no call stores or indexes the result of a migration that has lost its document, and that the other results stay valid. */
import { collection } from '@htkv/documents';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';

import type { Schema } from '../../src/schemas/schema.ts';
import { codeOf, trialEngine, warningsOfTest } from '../trial-engine.ts';

interface Part {
  readonly id: number;
  readonly code: string;
  readonly stock?: number;
}

const PARTS: Part[] = [1, 2].map((id) => ({ id, code: `m${id}`, stock: 70 }));
const key = (part: Part): number => part.id;
// It takes any value, so only the failed migration can keep a document out of the index.
const indexes = { code: { of: (part: Part | null) => part?.code ?? 'none', unique: true } };
const part = z.object({ id: z.number(), code: z.string(), stock: z.number().optional() });

const SCHEMAS: Record<string, unknown> = {
  'no schema': undefined,
  'a schema that refuses it': part,
  'a schema that accepts anything': z.any(),
  'a schema with a fallback': part.catch({ id: 1, code: 'm1' }),
  'a schema that reads skip': v.objectAsync({
    id: v.number(),
    code: v.string(),
    stock: v.optional(v.number()),
  }),
};

describe.for(Object.entries(SCHEMAS))('with %s', ([name, schema]) => {
  const results: [string, () => unknown, typeof key | undefined][] = [
    ['null', () => null, key],
    ['false', () => false, key],
    ['null, without a key function', () => null, undefined],
    ['false, without a key function', () => false, undefined],
    ['undefined', () => undefined, key],
    ['a promise', () => Promise.reject(new Error('not awaited')), key],
  ];
  // The fallback is the schema's own answer to any other value.
  if (!name.includes('fallback'))
    results.push(['0', () => 0, key], ['a string', () => '', key], ['true', () => true, key]);

  test.for(results)('%s is a failed migration on every route', async ([, result, keyOf]) => {
    warningsOfTest();
    const engine = trialEngine();
    const old = await collection(engine, 'parts', { key, indexes });
    const since = engine.latestSequence();
    await old.putMany(PARTS);
    const parts = await collection<Part, number, typeof indexes>(engine, 'parts', {
      schema: schema as Schema<Part, Part>,
      key: keyOf,
      indexes,
      version: 1,
      migrate: (each: Part) => (each.id === 1 ? (result() as Part) : each),
    });
    const change = (each: Part): Part => ({ ...each, id: 1, code: 'new' });
    for (const call of [
      () => parts.get(1),
      () => parts.getEntry(1),
      () => parts.getMany([2, 1]),
      () => parts.by.code.get('m1'),
      () => parts.update(1, change),
      () => parts.transaction((tx) => tx.get(1)),
      () => parts.transaction((tx) => tx.update(1, change)),
      () => parts.reencode(),
      async () => parts.values().toArray(),
      () => parts.values()[Symbol.asyncIterator]().next(),
      () => parts.transaction((tx) => tx.values().toArray()),
      () => parts.watch({ since }).next(),
    ])
      await expect(call()).rejects.toMatchObject({ code: 'DOCUMENTS_INVALID', key: 1 });
    for (const results of [parts.by.code.values(), parts.by.code.terms()])
      await expect(results.toArray()).rejects.toMatchObject({ code: 'DOCUMENTS_BUILD_FAILED', key: 1 });
    expect(await parts.by.code.get('m2')).toEqual(PARTS[1]);
    expect(await parts.verify()).toMatchObject([{ kind: 'unreadable', key: 1 }]);
    const rival = (): Promise<unknown> =>
      codeOf(parts.put({ id: 3, code: 'm1' }, { key: keyOf ? undefined : 3 }));
    expect(await rival()).toBe('DOCUMENTS_NOT_UNIQUE');
    const corrected = await collection(engine, 'parts', {
      key,
      indexes,
      version: 1,
      migrate: (each: Part) => each,
    });
    expect(await corrected.get(1)).toEqual(PARTS[0]);
    expect([await parts.delete(1), await rival(), await parts.verify()]).toEqual([true, 'done', []]);
  });
});

test.for<[old: unknown, result: unknown, schema: unknown, isKept: boolean]>([
  [null, null, undefined, true],
  [false, false, undefined, true],
  [true, false, undefined, true],
  [null, false, undefined, true],
  [{ isOn: false }, false, z.boolean(), true],
  ['no', false, z.boolean(), true],
  ['a name', false, undefined, false],
  [5, null, undefined, false],
  [{ id: 1 }, null, part.nullable(), false],
  [{ id: 1 }, { id: 'one' }, part.nullable().catch(null), false],
])('%j may become %j only if nothing is lost: %#', async ([old, result, schema, isKept]) => {
  const engine = trialEngine();
  await (await collection(engine, 'flags')).put(old, { key: 'a' });
  const options = { schema: schema as Schema<unknown, unknown>, version: 1, migrate: () => result };
  const flags = await collection(engine, 'flags', options);
  const outcomes = [await codeOf(flags.get('a')), await codeOf(flags.reencode())];
  expect(outcomes).toEqual(outcomes.map(() => (isKept ? 'done' : 'DOCUMENTS_INVALID')));
  expect(await (isKept ? flags : await collection(engine, 'flags')).get('a')).toEqual(isKept ? result : old);
});
