/** Proves that a write never stores a promise of its schema, or `undefined` in place of one. */
import { collection } from '@htkv/documents';
import { type } from 'arktype';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';

import type { Schema } from '../../src/schemas/schema.ts';
import { codeOf, trialEngine } from '../trial-engine.ts';

const key = (): number => 1;

const isOk = (value: unknown): Promise<boolean> => Promise.resolve(value === 'ok');
// Valibot's types forbid most uses of this schema below.
const checked = v.pipeAsync(v.string(), v.checkAsync<string>(isOk)) as never;
const DOCUMENT = { code: 'ok', list: ['a'], names: { a: 'b' } };

const REFUSED: Record<string, unknown> = {
  object: v.object({ code: checked }),
  array: v.objectAsync({ list: v.array(checked) }),
  record: v.objectAsync({ names: v.record(v.string(), checked) }),
  'optional in object': v.object({ code: v.optional(checked) }),
  'the end of a pipe in object': v.object({ code: v.pipe(v.string(), v.checkAsync(isOk) as never) }),
  'object in pipeAsync': v.pipeAsync(v.object({ code: checked }), v.readonly()),
};

const ACCEPTED: Record<string, unknown> = {
  'optional in objectAsync': v.objectAsync({ code: v.optional(checked) }),
  'required of objectAsync': v.required(v.objectAsync({ code: checked }) as never),
  'lazy in objectAsync': v.objectAsync({ code: v.lazy(() => checked) }),
  'the end of a pipe': v.objectAsync({
    code: v.pipe(v.string(), v.checkAsync(isOk) as never, v.description('a code')),
  }),
  'message around pipeAsync': v.message(
    v.pipeAsync(v.objectAsync({ code: checked }), v.readonly()),
    'unknown',
  ),
  variant: v.variant('code', [v.objectAsync({ code: checked }) as never]),
  'a union of one option': v.union([v.objectAsync({ code: checked }) as never]),
};

function ordersWith(schema: unknown, engine = trialEngine(), options = {}) {
  return collection(engine, 'orders', { schema: schema as Schema<unknown, unknown>, key, ...options });
}

test.for(Object.entries(REFUSED))(
  'Valibot does not await %s, so writes fail and reads skip it',
  async ([, schema]) => {
    const refusal = { code: 'VALIDATION_TYPE', message: expect.stringContaining('objectAsync()') as string };
    const engine = trialEngine();
    const plain = await ordersWith(undefined, engine);
    await plain.put(DOCUMENT);
    const orders = await ordersWith(schema, engine);
    await expect(orders.put(DOCUMENT)).rejects.toMatchObject(refusal);
    await expect(orders.update(1, () => ({ ...DOCUMENT }))).rejects.toMatchObject(refusal);
    const migrating = await ordersWith(schema, engine, { version: 1, migrate: (old: unknown) => old });
    expect([await orders.get(1), await migrating.get(1)]).toEqual([DOCUMENT, DOCUMENT]);
    await expect(migrating.reencode()).rejects.toMatchObject(refusal);
    expect(await plain.get(1)).toEqual(DOCUMENT);
  },
);

test.for(Object.entries(ACCEPTED))('Valibot awaits %s', async ([, schema]) => {
  const orders = await ordersWith(schema);
  await orders.put({ code: 'ok' });
  expect(await codeOf(orders.put({ code: 'bad' }))).toBe('DOCUMENTS_INVALID');
  expect(await orders.get(1)).toEqual({ code: 'ok' });
});

test.for<unknown>([
  z.object({ code: z.string().overwrite(isOk as never) }),
  type({ code: type('string').pipe(isOk) }),
  type({ code: 'string' }).pipe(isOk),
])('a promise in the output is not stored: %#', async (schema) => {
  expect(await codeOf((await ordersWith(schema)).put({ code: 'ok' }))).toBe('DOCUMENTS_INVALID');
});

test('the types of Valibot and ArkType forbid a check that they would not await', () => {
  // @ts-expect-error It must return a boolean.
  expect(v.check(isOk).async).toBe(false);
  // @ts-expect-error It must return a boolean.
  expect(type('string').narrow(isOk).allows('bad')).toBe(true);
});

test("a write changes nothing inside the application's schema", async () => {
  const [refinement, action] = [z.refine(isOk), v.check(Boolean)];
  const schema = z.object({ code: z.string().check(refinement) });
  const [{ _zod: outer }, { _zod: inner }] = [schema, refinement];
  const members = (): unknown[] => [
    Reflect.get(outer, 'run'),
    Reflect.get(inner, 'check'),
    { ...inner.def },
    action.requirement,
  ];
  // zod itself replaces a function at its first run.
  await schema.parseAsync(DOCUMENT);
  const before = members();
  for (const each of [schema, v.pipe(v.any(), action)]) await (await ordersWith(each)).put(DOCUMENT);
  expect(members()).toEqual(before);
});

test('a subclass of a type of zod 3 decides a write', async () => {
  class Order extends z3.ZodObject<z3.ZodRawShape> {}
  const { _def: def } = z3.object({ code: z3.string().refine(isOk) });
  const orders = await ordersWith(new Order(def));
  expect([await codeOf(orders.put({ code: 'bad' })), await orders.put({ code: 'ok' })]).toEqual([
    'DOCUMENTS_INVALID',
    1,
  ]);
});
