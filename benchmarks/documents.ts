/**
 * What indexes and encodings add to a put: the figures of `docs/documents.md`.
 *
 * `pnpm bench:documents [ROUNDS]`, five rounds unless given; the median is printed. The rows take turns, each on a new store.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { compressed, encrypted, indexed, structured } from '@htkv/documents';
import { encoded, prefixed, SingleNodeEngine, tuple, type Encoding, type KvStore } from '@htkv/engine';

import { describeMachine } from './machine.ts';
import { median } from './rounds.ts';

interface User {
  readonly email: string;
  readonly name: string;
  readonly joined: Date;
  readonly about: string;
}

interface Users {
  put(key: [number], user: User): Promise<unknown>;
}

const rounds = Number(process.argv[2] ?? 5);
if (!Number.isSafeInteger(rounds) || rounds < 1) throw new RangeError('expected a number of rounds from 1');

const USERS = 50_000;
const CALLERS = 64;

const plain = (store: KvStore, value: Encoding<User> = structured()) =>
  encoded(prefixed(store, 'user/'), { key: tuple<[id: number]>(), value });

const ROWS: Readonly<Record<string, (store: KvStore) => Users | Promise<Users>>> = {
  'a typed put': plain,
  'with two indexes, one unique': (store) =>
    indexed(plain(store), {
      email: { of: (user) => [user.email], unique: true },
      joined: { of: (user) => [user.joined] },
    }),
  'compressed and encrypted': (store) =>
    plain(store, encrypted(compressed(structured<User>()), { masterKey: new Uint8Array(32) })),
};

/** Inserts every user, and then changes a term of each. */
async function microsecondsPerPut(
  open: (typeof ROWS)[string],
  durability: 'disk' | 'memory',
): Promise<number> {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-bench-'));
  const engine = await SingleNodeEngine.open({ dataDir, durability });
  const users = await open(engine);
  let next = 0;
  const write = async (): Promise<void> => {
    while (next < 2 * USERS) {
      const serial = (next += 1);
      const id = (serial * 7_919) % USERS;
      const joined = new Date(1_700_000_000_000 + id * 60_000);
      await users.put([id], {
        email: `user${serial}@example.com`,
        name: `User ${id}`,
        joined,
        about: 'Writes programs. '.repeat(10),
      });
    }
  };
  const start = performance.now();
  await Promise.all(Array.from({ length: CALLERS }, write));
  const elapsedMs = performance.now() - start;
  await engine.close();
  rmSync(dataDir, { recursive: true });
  return (1_000 * elapsedMs) / (2 * USERS);
}

console.log(describeMachine(tmpdir()));
for (const durability of ['disk', 'memory'] as const) {
  const times = new Map<string, number[]>(Object.keys(ROWS).map((name) => [name, []]));
  for (let round = 0; round < rounds; round += 1) {
    for (const [name, open] of Object.entries(ROWS))
      times.get(name)!.push(await microsecondsPerPut(open, durability));
  }
  const medians = [...times].map(([name, all]) => [name, median(all)] as const);
  for (const [name, time] of medians) {
    console.log(
      `${durability.padEnd(7)}${name.padEnd(30)}${time.toFixed(1).padStart(7)} us${(time / medians[0]![1]).toFixed(1).padStart(6)} x`,
    );
  }
}
