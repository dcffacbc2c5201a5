/** Proves that a schema still validates, for a collection and for its owner, if zod compiles all schemas. */
import { collection } from '@htkv/documents';
import { expect, test } from 'vitest';
import { z } from 'zod';

import { codeOf, trialEngine } from '../trial-engine.ts';

await import('zod/compile');

const key = (part: { id: number }): number => part.id;

test.for(['the collection', 'the owner'])('the first refusal is right if it is for %s', async (first) => {
  const engine = trialEngine();
  await (await collection(engine, 'parts', { key })).put({ id: 1 });
  const schema = z.object({ id: z.number() }).refine(({ id }) => id > 1);
  const parts = await collection(engine, 'parts', {
    key,
    schema,
    version: 1,
    migrate: (old: { id: number }) => old,
  });
  if (first === 'the owner') expect(schema.safeParse({ id: 1 }).success).toBe(false);
  expect([await codeOf(parts.get(1)), await parts.put({ id: 2 })]).toEqual(['DOCUMENTS_INVALID', 2]);
});

test('the compiler still recognizes the asynchronous steps of a schema that a collection has used', async () => {
  const make = () => z.object({ id: z.number() }).transform(async (part) => part);
  const [used, unused] = [make(), make()];
  await (await collection(trialEngine(), 'parts', { key, schema: used })).put({ id: 1 });
  const tagOf = (schema: typeof used): string => Object.prototype.toString.call(schema.out.def.transform);
  expect(tagOf(used)).toBe(tagOf(unused));
});
