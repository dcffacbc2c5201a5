/** Proves that `HTTP_HOST=*` uses IPv6 only on a host that has it. */
import { networkInterfaces } from 'node:os';

import { expect, test, vi } from 'vitest';

import { settingsOf } from '../src/program/environment.ts';

vi.mock('node:os', { spy: true });

test.for([
  [['IPv4'], '0.0.0.0'],
  [['IPv4', 'IPv6'], '::'],
] as const)('with the addresses %j it is %s', ([families, host]) => {
  vi.mocked(networkInterfaces).mockReturnValue({ lo: families.map((family) => ({ family })) } as never);
  expect(settingsOf({ HTTP_HOST: '*' }).server.host).toBe(host);
});
