/**
 * A runtime that permits only some folders refuses even to look at the others, with an error that is not the system's. This Node
 * cannot sync files under `--permission`, so the refusals are simulated; `.ci/confined-runtimes.ts` runs the real runtimes.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join, resolve, sep } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { open } from '@htkv/open';
import { expect, onTestFinished, test, vi } from 'vitest';

const REFUSALS = { Deno: { name: 'NotCapable' }, Node: { code: 'ERR_ACCESS_DENIED' } };
const CALLS = ['existsSync', 'mkdirSync', 'mkdtempSync', 'openSync', 'statSync'] as const;

function confine(folders: readonly string[], refusal: object): void {
  const permitted = [...folders, resolve(import.meta.dirname, '../../..')];
  for (const name of CALLS) {
    const call = fs[name] as (...values: unknown[]) => never;
    const spy = vi.spyOn(fs, name).mockImplementation((...values: unknown[]) => {
      const path = `${resolve(String(values[0]))}${sep}`;
      if (permitted.some((folder) => path.startsWith(`${folder}${sep}`))) return call(...values);
      throw Object.assign(new Error(`no access to ${path}`), refusal);
    });
    onTestFinished(() => (spy.mockRestore(), syncBuiltinESMExports()));
  }
  syncBuiltinESMExports();
}

test.for(Object.entries(REFUSALS))(
  'stores are created, shared and restored as under %s',
  async ([, refusal]) => {
    const parent = freshDirectory();
    // The last path is too long for a socket.
    const [backup, ...stores] = ['backup', 'first', 'long '.repeat(30).trim()].map((name) =>
      join(parent, name),
    );
    confine([backup!, ...stores], refusal);
    const counts: unknown[] = [];
    for (const dataDir of [stores[0]!, ...stores]) {
      const options = {
        ballastBytes: 0,
        workerThreads: 0,
        backup: { to: backup!, onFailure: () => undefined },
      };
      await using owner = await open(dataDir, options);
      await using guest = await open(dataDir, { ...options, timeoutMs: 600_000 });
      await guest.update<number>('count', (count = 0) => count + 1);
      counts.push(await owner.get('count'));
    }
    expect(counts).toEqual([1, 2, 3]);
  },
);
