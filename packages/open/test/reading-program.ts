/**
 * Reads documents often enough for their readers to be generated, and prints whether any were. It throws at a wrong result. Tests
 * run it in restricted processes, and the `install` and `runtimes` gates in other runtimes.
 */
import { deepStrictEqual } from 'node:assert';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { open } from '@htkv/open';

const ROUNDS = 100;

let generated = 0;
const generate = (target: FunctionConstructor, parts: string[]): object => {
  const made = Reflect.construct(target, parts);
  if (parts.at(-1)!.includes('readShape')) generated += 1;
  return made;
};
// Bun removes the `new` of `new Function`.
globalThis.Function = new Proxy(Function, {
  construct: generate,
  apply: (target, _, parts: string[]) => generate(target, parts),
});

const items = Array.from({ length: 10 }, (_, id) => ({
  id,
  email: `somebody.with.a.long.name.${id}@example.com`,
  '"});\\\u2028': { é: 'é😀'.repeat(id), 7: -id - 0.5, at: new Date(id) },
  text: 'a'.repeat(100 * id),
  bytes: new Uint8Array(20 * id).fill(id),
}));
type Item = (typeof items)[number];

const directory = mkdtempSync(join(tmpdir(), 'htkv-reads-'));
for (const location of [':memory:', directory]) {
  const db = await open(location, { ballastBytes: 0 });
  const stored = await db.collection('items', {
    key: (item: Item) => item.id,
    indexes: { email: { of: (item: Item) => item.email, unique: true }, id: (item: Item) => item.id },
  });
  await stored.putMany(items);
  for (let round = 0; round < ROUNDS; round += 1) {
    const item = items[round % items.length]!;
    const found = [await stored.get(item.id), await stored.by.email.get(item.email)];
    const pages = [await stored.page(), await stored.by.id.page()];
    if (round < 10 || round >= ROUNDS - 10)
      deepStrictEqual([found, pages[0]!.items, pages[1]!.items], [[item, item], items, items]);
  }
  // It has a file of its own, and the commit thread commits it.
  const large = 'large'.repeat(100_000);
  await db.put('large', large);
  deepStrictEqual(await db.get('large'), large);
  await db.close();
}
rmSync(directory, { recursive: true });
process.stdout.write(`read ${generated > 0 ? 'with' : 'without'} generated readers\n`);
