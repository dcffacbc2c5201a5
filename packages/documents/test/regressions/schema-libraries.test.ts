/** Proves that the schemas of each library run on reads if they are synchronous, and once per write if they are not. */
import { setImmediate } from 'node:timers/promises';

import { collection } from '@htkv/documents';
import { type } from 'arktype';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import * as mini from 'zod/mini';

import type { Schema } from '../../src/schemas/schema.ts';
import { codeOf, trialEngine, warningsOfTest } from '../trial-engine.ts';

type Parts = Schema<{ id: number; code: unknown }, { id: number; code: string; stock: number }>;

const upper = (text: string): string => text.toUpperCase();
const miniCode = mini.pipe(mini.string(), mini.transform(upper));
const SYNCHRONOUS = {
  zod: z.object({ id: z.number(), code: z.string().transform(upper), stock: z.number().default(0) }),
  'zod/mini': mini.object({ id: mini.number(), code: miniCode, stock: mini.prefault(mini.number(), 0) }),
  'zod with a part of zod/mini': z.object({ id: z.number(), code: miniCode, stock: z.number().default(0) }),
  Valibot: v.object({
    id: v.number(),
    code: v.pipe(v.string(), v.transform(upper)),
    stock: v.optional(v.number(), 0),
  }),
  ArkType: type({ id: 'number', code: type('string').pipe(upper), stock: 'number = 0' }),
};

async function migratedParts(schema: unknown, skus: readonly unknown[]) {
  const engine = trialEngine();
  const old = await collection(engine, 'parts', { key: (part: { id: number; sku: unknown }) => part.id });
  await old.putMany(skus.map((sku, id) => ({ id, sku })));
  return (hasIndex = false) =>
    collection(engine, 'parts', {
      schema: schema as Parts,
      key: (part) => part.id,
      version: 1,
      migrate: ({ id, sku }: { id: number; sku: unknown }) => ({ id, code: sku }),
      indexes: hasIndex ? { code: { of: (part: { code: string }) => part.code, unique: true } } : {},
    });
}

describe.for(Object.entries(SYNCHRONOUS))('%s', ([, schema]) => {
  test.for(['a read', 'a write', 'an invalid write'])(
    'validates and transforms on reads after %s',
    async (first) => {
      const parts = await (await migratedParts(schema, ['m3', 4]))();
      if (first !== 'a read') await codeOf(parts.put({ id: 9, code: first === 'a write' ? 'm9' : 9 }));
      expect([await codeOf(parts.get(1)), await parts.get(0)]).toEqual([
        'DOCUMENTS_INVALID',
        { id: 0, code: 'M3', stock: 0 },
      ]);
      await expect(parts.put({ id: 5, code: 5 })).rejects.toMatchObject({ details: { member: 'code' } });
    },
  );

  test('indexes the output for old documents', async () => {
    const parts = await (await migratedParts(schema, ['m3']))(true);
    expect([
      await codeOf(parts.put({ id: 1, code: 'M3' })),
      await parts.verify(),
      await parts.reencode(),
    ]).toEqual(['DOCUMENTS_NOT_UNIQUE', [], 1]);
  });
});

test('the first write with a synchronous zod schema is not overtaken', async () => {
  const parts = await (await migratedParts(SYNCHRONOUS.zod, []))();
  expect(await Promise.all([parts.put({ id: 1, code: 'a' }), parts.delete(1)])).toEqual([1, true]);
});

test('a transform that throws for one document still runs for the others', async () => {
  warningsOfTest();
  const code = mini.transform((text) => (text as string).toUpperCase());
  const parts = await (await migratedParts(mini.object({ id: mini.number(), code }), [null, 'm3']))();
  expect((await parts.values().toArray()).at(-1)).toEqual({ id: 1, code: 'M3' });
  await setImmediate();
  expect([await parts.get(1), await parts.verify()]).toMatchObject([{ code: 'M3' }, [{ key: 0 }]]);
});

type Check = (code: string) => Promise<boolean>;

describe.for(
  Object.entries({
    zod: (check: Check) => z.object({ id: z.number(), code: z.string().refine(check) }),
    'zod/mini': (check: Check) =>
      mini.object({ id: mini.number(), code: mini.string().check(mini.refine(check)) }),
    Valibot: (check: Check) =>
      v.objectAsync({ id: v.number(), code: v.pipeAsync(v.string(), v.checkAsync(check)) }),
  }),
)('an asynchronous schema of %s', ([, schemaWith]) => {
  test('runs once for a write, is skipped by reads, and leaves no rejection unhandled', async () => {
    const seen: string[] = [];
    const check: Check = async (code) => {
      seen.push(code);
      if (code === 'down') throw new Error('no connection');
      return code !== 'bad';
    };
    const parts = await (await migratedParts(schemaWith(check), ['bad', 'down']))();
    // The opening has read a sample.
    expect(seen.splice(0)).toEqual(['bad', 'down']);
    await expect(parts.put({ id: 2, code: 'down' })).rejects.toThrow('no connection');
    expect([
      await codeOf(parts.put({ id: 2, code: 'bad' })),
      await parts.put({ id: 2, code: 'ok' }),
      seen,
    ]).toEqual(['DOCUMENTS_INVALID', 2, ['down', 'bad', 'ok']]);
    expect(await parts.get(0)).toEqual({ id: 0, code: 'bad' });
    await setImmediate();
    expect(await parts.get(1)).toEqual({ id: 1, code: 'down' });
    // Vitest fails the run for an unhandled rejection.
    await setImmediate();
  });
});
