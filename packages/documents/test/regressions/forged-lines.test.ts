/** Proves that no name, path or error of the application puts a control character into a message. */
import { collection } from '@htkv/documents';
import { CodedError, encodings } from '@htkv/store';
import { emitWarning, withoutControls } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { warn } from '../../src/maintenance/index-builds.ts';
import { trialEngine } from '../trial-engine.ts';

const TEXT = 'é\r\n\u001b[2J\u009b\u2028\u202e';
const ESCAPED = String.raw`é\r\n\x1b[2J\xc2\x9b\xe2\x80\xa8\xe2\x80\xae`;
const UNSAFE = /[\p{Cc}\p{Zl}\p{Bidi_Control}]/u;

const key = (note: { id: unknown }): string => note.id as string;

test('an error has the escaped text, and its details the original', async () => {
  const validate = () => ({ issues: [{ message: 'no', path: [TEXT] }] });
  const notes = await collection(trialEngine(), 'notes', {
    schema: { '~standard': { version: 1, validate } },
  });
  await expect(notes.add({})).rejects.toMatchObject({
    message: expect.stringContaining(ESCAPED),
    details: { member: TEXT },
  });
  const error = new CodedError('CODE', TEXT, { remedy: TEXT }).withRemedy(TEXT);
  expect([error.problem, error.remedy, withoutControls(ESCAPED)]).toEqual([ESCAPED, ESCAPED, ESCAPED]);
});

test('quoted names and paths are escaped further than JSON does', async () => {
  const indexes = { [TEXT]: { of: () => 1, unique: true } };
  const notes = await collection(trialEngine(), 'notes', { key, indexes });
  await notes.put({ id: 'a' });
  for (const call of [
    () => notes.put({ id: 'b' }),
    () => notes.put({ id: 'a', [TEXT]: key } as never),
    () => notes.put({ id: 'a' }, { [TEXT]: 1 } as never),
    async () => encodings.json.encode({ [TEXT]: Number.NaN }),
  ]) {
    const { message } = (await call().catch((error: unknown) => error)) as Error;
    expect([message.includes('é'), UNSAFE.test(message)], message).toEqual([true, false]);
  }
});

test('warnings are escaped, with their codes', () => {
  const spy = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => spy.mockRestore());
  emitWarning('COORDINATION_QUEUE_FAILURE', TEXT);
  warn('an index failed', Object.assign(new Error(TEXT), { code: TEXT }));
  expect(spy.mock.calls).toEqual(
    ['COORDINATION_QUEUE_FAILURE', ESCAPED].map((code) => [expect.stringContaining(ESCAPED), { code }]),
  );
});
