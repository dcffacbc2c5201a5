import { CodedError } from '@htkv/base';
import { expect, test } from 'vitest';

test('a remedy is replaced or removed whatever the problem says', () => {
  const [problem, cause, details] = ['a; b is locked; wait', new Error('cause'), { path: 'a; b' }];
  const error = new CodedError('CODE', problem, { remedy: 'wait', cause, details });
  expect(error).toMatchObject({ message: `${problem}; wait`, problem, remedy: 'wait' });
  expect(error.withRemedy('stop')).toMatchObject({
    code: 'CODE',
    message: `${problem}; stop`,
    cause,
    details,
  });
  expect(error.withRemedy(undefined).message).toBe(problem);
  expect(new CodedError('CODE', problem).withRemedy('stop').message).toBe(`${problem}; stop`);
});
