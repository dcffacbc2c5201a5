/** Proves that a changed `key` function is noticed, and that errors name the mistake that caused them. */
import { setImmediate } from 'node:timers/promises';

import { collection } from '@htkv/documents';
import { PlainValues } from '@htkv/documents/internal';
import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';

import { trialEngine } from '../trial-engine.ts';

interface User {
  id: number;
  email: string;
}

const ADA = { id: 1, email: 'Ada@example.com' };

test('documents under the keys of an earlier key function are reported and moved', async () => {
  const engine = trialEngine();
  await (await collection(engine, 'users', { key: (user: User) => user.id })).put(ADA);
  const users = await collection(engine, 'users', { key: (user: User) => user.email.toLowerCase() });
  expect(await users.verify()).toMatchObject([{ kind: 'unreadable', key: 1 }]);
  expect(await users.reencode()).toBe(1);
  expect([await users.entries().toArray(), await users.verify()]).toEqual([[['ada@example.com', ADA]], []]);
});

test('a key that has a part from elsewhere causes a warning, and moves only on request', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  let tenant = 'a';
  const users = await collection(trialEngine(), 'users', { key: (user: User) => [tenant, user.id] as const });
  await users.put(ADA);
  tenant = 'b';
  await users.reencode();
  expect([await users.keys().toArray(), await users.verify()]).toEqual([[['a', 1]], []]);
  expect(JSON.stringify(warn.mock.calls)).toContain('applyKey');
  await users.reencode({ applyKey: true });
  expect(await users.keys().toArray()).toEqual([['b', 1]]);
});

test('a key function that has no key for a stored document is reported', async () => {
  const engine = trialEngine();
  await (await collection(engine, 'users', { key: (user: User) => user.id })).put(ADA);
  const users = await collection(engine, 'users', { key: (user: { name: string }) => user.name });
  await expect(users.reencode({ applyKey: true })).rejects.toMatchObject({
    code: 'DOCUMENTS_INVALID',
    key: 1,
  });
});

test('each undefined is traced to its source', async () => {
  const engine = trialEngine();
  const values = new PlainValues(engine);
  const users = await collection(engine, 'users', { key: (user: User) => user.id });
  await users.put(ADA);
  await expect(users.put({} as User)).rejects.toThrow('key function returned undefined');
  await expect(users.update(1, (() => undefined) as never)).rejects.toThrow(
    'update callback returned undefined',
  );
  await expect(values.update('a', () => undefined)).rejects.toThrow('update callback returned undefined');
  await expect(values.put('a', undefined)).rejects.toThrow(
    'undefined cannot be stored; store null, or call delete()',
  );
});

test('an asynchronous refinement of zod runs once, and its failure reaches only the caller', async () => {
  let runs = 0;
  const isKnown = async (name: string): Promise<boolean> => {
    runs += 1;
    if (name === 'ada') throw new Error('the service is down');
    return name === 'bob';
  };
  const users = await collection(trialEngine(), 'users', {
    schema: z.object({ name: z.string().refine(isKnown).optional() }),
  });
  // This one needs no waiting.
  await users.put({});
  await expect(users.put({ name: 'ada' })).rejects.toThrow('the service is down');
  await users.put({ name: 'bob' });
  expect(runs).toBe(2);
  await expect(users.put({ name: 'eve' })).rejects.toThrow('the document is invalid at name');
  // Vitest fails the run for an unhandled rejection.
  await setImmediate();
});
