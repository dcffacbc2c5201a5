/** A sync that cannot open its file has lost nothing, so it must not count as a failed sync, which stops all writes. */
import { expect, test } from 'vitest';

import { wrapFailure } from '../../src/base/failure.ts';
import { systemError } from '../../src/fs/system-error.ts';

test.for([
  ['EMFILE', 'open'],
  ['ENFILE', 'open'],
  ['EIO', 'sync'],
] as const)('%s during a sync is a failure to %s', ([code, operation]) => {
  expect(wrapFailure('store', 'sync', systemError(code, 'open', 'store'))).toMatchObject({
    details: { operation },
  });
});
