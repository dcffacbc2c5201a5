/** Proves that a collection gets the results of a zod schema however it was built or frozen, and changes none for its owner. */
import { collection } from '@htkv/documents';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';

import { trialEngine } from '../trial-engine.ts';

const isKnown = (code: string): boolean => code !== 'bad';

const SCHEMAS: Record<string, (zod: typeof z) => z.ZodType> = {
  refinements: (zod) => zod.object({ code: zod.string().refine(isKnown) }).refine(() => true),
  transforms: (zod) =>
    zod.object({
      code: zod.enum(['ok']).transform((code) => code.toUpperCase()),
      count: zod.number().default(1),
    }),
  'an asynchronous refinement': (zod) =>
    zod.object({ code: zod.string().refine(async (code) => isKnown(code)) }),
  'a discriminated union': (zod) =>
    zod.discriminatedUnion('code', [zod.object({ code: zod.literal('ok') }).strict()]),
  recursion: (zod) => {
    const node: z.ZodType = zod.object({
      code: zod.string().refine(isKnown),
      next: zod.lazy(() => node).optional(),
    });
    return node;
  },
  'endless recursion': function node(zod): z.ZodType {
    return zod.object({ code: zod.string().refine(isKnown), next: zod.lazy(() => node(zod)).optional() });
  },
};

const DOCUMENTS = [{ code: 'ok' }, { code: 'bad' }, { code: 'ok', next: { code: 'bad' } }, { code: 1 }];

function freezeDeeply(part: unknown, seen = new Set<unknown>()): void {
  if (typeof part !== 'object' || part === null || part instanceof RegExp || seen.has(part)) return;
  seen.add(part);
  for (const { value } of Object.values(Object.getOwnPropertyDescriptors(part))) freezeDeeply(value, seen);
  Object.freeze(part);
}

function ownResults(schema: z.ZodType): Promise<unknown[]> {
  return Promise.all(
    DOCUMENTS.map(async (document) => {
      const result = await schema['~standard'].validate(document);
      return result.issues === undefined ? result.value : result.issues.map(({ message }) => message);
    }),
  );
}

describe.for([
  ['zod 4', z],
  ['zod 3', z3 as never],
] as const)('%s', ([, zod]) => {
  describe.for(Object.entries(SCHEMAS))('with %s', ([, make]) => {
    test.for(['not frozen', 'frozen', 'deeply frozen', 'deeply frozen later'])('%s', async (state) => {
      const schema = make(zod);
      // zod completes a schema at its first use, which a frozen one does not allow.
      const expected = await ownResults(state === 'not frozen' ? make(zod) : schema);
      if (state === 'frozen') Object.freeze(schema);
      if (state === 'deeply frozen') freezeDeeply(schema);
      const codes = await collection(trialEngine(), 'codes', { schema });
      if (state === 'deeply frozen later') freezeDeeply(schema);
      const results = DOCUMENTS.map((document) =>
        codes.put(document).then(
          (key) => codes.get(key),
          (error: { issues?: Error[] }) => error.issues?.map(({ message }) => message) ?? error,
        ),
      );
      expect(await Promise.all(results)).toEqual(expected);
      expect(await ownResults(schema)).toEqual(expected);
    });
  });
});
