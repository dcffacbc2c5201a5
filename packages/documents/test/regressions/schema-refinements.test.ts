/** Proves that a document is stored only after all refinements have accepted it, and that a rejection does not end the process. */
import { setImmediate } from 'node:timers/promises';

import { collection } from '@htkv/documents';
import { type } from 'arktype';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import * as mini from 'zod/mini';
import { z as z3 } from 'zod/v3';

import type { Schema } from '../../src/schemas/schema.ts';
import { codeOf, trialEngine } from '../trial-engine.ts';

interface Order {
  id: number;
  code: string;
}

const key = (order: Order): number => order.id;

function isKnown(code: string): boolean {
  if (code === 'down') throw new Error('no connection');
  return code !== 'bad';
}

async function lookUp(code: string): Promise<boolean> {
  await setImmediate();
  return isKnown(code);
}

const whole = (order: Order): Promise<boolean> => lookUp(order.code);
const wholeNow = (order: Order): boolean => isKnown(order.code);
/** It never rejects, because zod itself abandons the second of two rejections. */
const soon = (order: Order): Promise<boolean> => Promise.resolve(order.code !== 'bad');

const orNull = async (order: Order): Promise<Order | null> => ((await whole(order)) ? order : null);

const zod = z.object({ id: z.number(), code: z.string() });
const zodMini = mini.object({ id: mini.number(), code: mini.string() });
const zod3 = z3.object({ id: z3.number(), code: z3.string() });
const valibot = v.object({ id: v.number(), code: v.string() });
const ark = type({ id: 'number', code: 'string' });

const ASYNCHRONOUS = {
  'a property in zod': zod.extend({ code: z.string().refine(lookUp) }),
  'an object in zod': zod.refine(whole),
  'superRefine in zod': zod.superRefine(async (order, context) => {
    if (!(await whole(order))) context.addIssue('unknown');
  }),
  'check in zod': zod.check(async ({ value, issues }) => {
    if (!(await whole(value))) issues.push({ code: 'custom', input: value });
  }),
  'an object with two refinements in zod': zod.refine(whole).refine(soon),
  'a lazy object in zod': z.lazy(() => zod.refine(soon).refine(whole)),
  'a union in zod': z.union([z.string(), zod]).refine((order) => whole(order as Order)),
  'an option of a union in zod': z.union([zod.refine(whole), z.string()]),
  'z.property in zod': zod.check(z.property('code', z.string().refine(lookUp))),
  'an object in zod 3, before one that throws': z3.intersection(zod3.refine(whole), zod3.refine(wholeNow)),
  'a property in zod/mini': mini.extend(zodMini, { code: mini.string().check(mini.refine(lookUp)) }),
  'an object in zod/mini': zodMini.check(mini.refine(whole), mini.refine(soon)),
  'a union in zod/mini': mini.union([zodMini, zodMini]).check(mini.refine(whole)),
  'a transform in zod': zod.transform(orNull).pipe(zod),
  'a property in zod 3': zod3.extend({ code: z3.string().refine(lookUp) }),
  'two properties in zod 3': z3.object({
    id: z3.number().refine(() => lookUp('ok').then(() => lookUp('ok'))),
    code: z3.string().refine(lookUp),
  }),
  'a brand in zod 3': zod3.refine(whole).brand('order').readonly(),
  'a lazy object in zod 3': z3.lazy(() => zod3.refine(soon).refine(whole)),
  'an option of a union in zod 3': z3.union([zod3.refine(whole), z3.string()]),
  'a discriminated union in zod 3': z3.discriminatedUnion('id', [
    z3.object({ id: z3.literal(0), code: z3.string() }),
    z3.object({ id: z3.literal(1), code: z3.string().refine(lookUp) }),
    z3.object({ id: z3.literal(2), code: z3.string().refine(lookUp) }),
  ]),
  'a transform in zod 3': zod3.transform(orNull).pipe(zod3),
  'two properties in Valibot': v.objectAsync({
    id: v.pipeAsync(
      v.number(),
      v.checkAsync(() => lookUp('ok').then(() => lookUp('ok'))),
    ),
    code: v.pipeAsync(v.string(), v.checkAsync(lookUp)),
  }),
  'a transform in Valibot': v.pipeAsync(
    valibot,
    v.transformAsync(orNull),
    v.check((order) => order !== null),
  ),
  'a property in Valibot': v.objectAsync({
    id: v.number(),
    code: v.pipeAsync(v.string(), v.checkAsync(lookUp)),
  }),
  'an object in Valibot': v.pipeAsync(valibot, v.checkAsync(whole), v.checkAsync(soon)),
  'a union in Valibot': v.pipeAsync(v.union([valibot, valibot]), v.checkAsync(whole)),
};

const miniTransform = mini.pipe(zodMini, mini.pipe(mini.transform(orNull), zodMini as never));

const SYNCHRONOUS = {
  'a property in zod': zod.extend({ code: z.string().refine(isKnown) }),
  'an object in zod': zod.refine(wholeNow),
  'a union in zod/mini': mini.union([zodMini, zodMini]).check(mini.refine(wholeNow)),
  'an object in zod 3': zod3.refine(wholeNow),
  'an object in Valibot': v.pipe(valibot, v.check(wholeNow)),
  'a property in ArkType': type({ id: 'number', code: type('string').narrow(isKnown) }),
  'an object in ArkType': ark.narrow(wholeNow),
  'a union in ArkType': ark.or({ id: 'string', code: 'string' }).narrow(({ code }) => isKnown(code)),
};

function ordersWith(schema: unknown, engine = trialEngine()) {
  return collection(engine, 'orders', { schema: schema as Schema<Order, Order>, key });
}

async function migratedOrders(schema: unknown, codes = ['ok', 'bad', 'down']) {
  const engine = trialEngine();
  const old = await collection(engine, 'orders', { key });
  await old.putMany(codes.map((code, id) => ({ id, code })));
  const migrate = (order: Order): Order => order;
  return collection(engine, 'orders', { schema: schema as Schema<Order, Order>, key, version: 1, migrate });
}

/** Vitest fails the run for an unhandled rejection. */
async function settle(): Promise<void> {
  for (let turn = 0; turn < 4; turn += 1) await setImmediate();
}

describe.for([
  ...Object.entries(ASYNCHRONOUS).map(([name, schema]) => [`asynchronous, ${name}`, schema] as const),
  ['asynchronous, a transform in zod/mini', miniTransform] as const,
  ...Object.entries(SYNCHRONOUS).map(([name, schema]) => [`synchronous, ${name}`, schema] as const),
])('%s', ([, schema]) => {
  test('decides every write', async () => {
    const orders = await ordersWith(schema);
    await orders.put({ id: 1, code: 'ok' });
    for (const write of [
      (code: string) => orders.put({ id: 2, code }),
      (code: string) => orders.add({ id: 2, code }),
      (code: string) => orders.putMany([{ id: 2, code }]),
      (code: string) => orders.update(1, (order) => ({ ...order, code })),
      (code: string) => orders.transaction((tx) => tx.put({ id: 2, code })),
    ]) {
      await expect(write('bad')).rejects.toMatchObject({
        code: 'DOCUMENTS_INVALID',
        issues: expect.arrayContaining([expect.objectContaining({ message: expect.any(String) })]),
      });
      await expect(write('down')).rejects.toThrow('no connection');
    }
    expect(await orders.values().toArray()).toEqual([{ id: 1, code: 'ok' }]);
    await settle();
  });
});

test.for(Object.entries(ASYNCHRONOUS))('a migrating read survives a rejection: %s', async ([, schema]) => {
  const orders = await migratedOrders(schema);
  expect(await orders.get(2)).toEqual({ id: 2, code: 'down' });
  await settle();
  await expect(orders.reencode()).rejects.toMatchObject({ code: 'DOCUMENTS_INVALID', key: 1 });
  await settle();
});

test('a migrating read applies a synchronous schema of zod 3', async () => {
  const orders = await migratedOrders(zod3.extend({ note: z3.string().default('none') }));
  expect(await orders.get(0)).toEqual({ id: 0, code: 'ok', note: 'none' });
});

test('a migrating read skips an asynchronous transform of zod/mini', async () => {
  // It abandons the promise of a transform, so no document that opening samples may make that reject.
  const orders = await migratedOrders(miniTransform, ['ok', 'bad']);
  expect(await orders.get(1)).toEqual({ id: 1, code: 'bad' });
});

test.for([
  z.object({ id: z.number().refine(() => lookUp('ok')), code: z.string().refine(isKnown) }),
  mini.object({
    id: mini.number().check(mini.refine(() => lookUp('ok'))),
    code: mini.pipe(mini.string(), mini.transform(isKnown)),
  }),
  z.union([zod.refine(wholeNow), zod]),
])('an exception in zod refuses the document, whatever else is pending or matches: %#', async (schema) => {
  await expect((await ordersWith(schema)).put({ id: 1, code: 'down' })).rejects.toThrow('no connection');
  expect(await (await migratedOrders(schema)).get(2)).toEqual({ id: 2, code: 'down' });
  await settle();
});

test('reencode with applySchema names a stored document that a refinement refuses', async () => {
  const engine = trialEngine();
  await (await ordersWith(zod, engine)).putMany(['ok', 'bad'].map((code, id) => ({ id, code })));
  const orders = await ordersWith(zod.refine(whole), engine);
  await expect(orders.reencode({ applySchema: true })).rejects.toMatchObject({ key: 1 });
});

test('a schema of zod gives its owner the same results afterwards, and computes no needless default', async () => {
  let defaults = 0;
  const schema = zod.extend({ code: z.string().default(() => `d${(defaults += 1)}`) }).refine(wholeNow);
  await (await ordersWith(schema)).put({ id: 1, code: 'ok' });
  expect([schema.parse({ id: 1 }), schema.safeParse({ id: 1, code: 'bad' }).success]).toEqual([
    { id: 1, code: 'd1' },
    false,
  ]);
});

test('a zod with unknown internals is run through its public calls', async () => {
  const schema = zod.refine(whole);
  const orders = await ordersWith({
    '~standard': schema['~standard'],
    _zod: { version: { major: 5 }, run: (payload: unknown) => payload },
    safeParseAsync: (value: unknown) => schema.safeParseAsync(value),
  });
  expect([await codeOf(orders.put({ id: 1, code: 'bad' })), await orders.put({ id: 1, code: 'ok' })]).toEqual(
    ['DOCUMENTS_INVALID', 1],
  );
  await expect(orders.put({ id: 1, code: 'down' })).rejects.toThrow('no connection');
  await settle();
});
