/** Proves that a URL in the wrong place, or a malformed one, does not put its password in an error. */
import { inspect } from 'node:util';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { open } from '@htkv/open';
import { expect, onTestFinished, test, vi } from 'vitest';

const credentials = { accessKeyId: 'id', secretAccessKey: 'key' };
const to = 's3://bucket/prefix';

test.for<[string, () => Promise<unknown>]>([
  ['a server', () => open('http://ada:s3cret@one.invalid', { timeoutMs: 1 })],
  ['a query', () => open('http://ada:other@one.invalid/?password=s3cret', { timeoutMs: 1 })],
  ['a file', () => open('file://ada:s3cret@host/data')],
  ['a backup', () => open(freshDirectory(), { backup: 'file://ada:s3cret@host/data' })],
  [
    'an endpoint',
    () => open(freshDirectory(), { backup: { to, s3: { credentials, endpoint: 'http://ada:s3cret@:x' } } }),
  ],
  [
    'S3_ENDPOINT',
    () => {
      onTestFinished(() => void vi.unstubAllEnvs());
      vi.stubEnv('S3_ENDPOINT', 'ada:s3cret@host');
      vi.stubEnv('AWS_ACCESS_KEY_ID', 'id').stubEnv('AWS_SECRET_ACCESS_KEY', 'key');
      return open(freshDirectory(), { backup: to });
    },
  ],
])('%s', async ([, call]) => {
  const error: unknown = await call().catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ message: expect.stringMatching(/URL|location/) });
  expect(inspect(error, { depth: null })).not.toContain('s3cret');
});
