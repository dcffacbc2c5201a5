/**
 * Users as typed documents: no e-mail address twice, queries by address and by day, and a mail queued in the same transaction.
 *
 *     node examples/user-directory.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { indexed, structured } from '@htkv/documents';
import { encoded, errorCode, prefixed, SingleNodeEngine, tuple } from '@htkv/engine';

interface User {
  readonly email: string;
  readonly joined: Date;
  readonly roles: ReadonlySet<string>;
}

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-users-'));
const engine = await SingleNodeEngine.open({ dataDir });

const mails = encoded(prefixed(engine, 'mail/'), { key: 'text', value: 'text' });
const users = await indexed(
  encoded(prefixed(engine, 'user/'), { key: tuple<[id: number]>(), value: structured<User>() }),
  {
    email: { of: (user) => [user.email], unique: true },
    joined: { of: (user) => [user.joined] },
    role: { each: (user) => [...user.roles].map((role) => [role]) },
  },
);

/** The user and the mail are written together, or neither is. */
async function signUp(id: number, email: string, day: string): Promise<void> {
  try {
    await engine.transaction(async (tx) => {
      await users.in(tx).put([id], { email, joined: new Date(day), roles: new Set(['reader']) });
      mails.in(tx).put(email, 'Welcome');
    });
  } catch (error) {
    if (errorCode(error) !== 'DOCUMENTS_NOT_UNIQUE') throw error;
    console.log(`${email} is taken`);
  }
}

await signUp(1, 'ada@example.com', '2026-01-05');
await signUp(2, 'adam@example.com', '2026-02-01');
await signUp(3, 'ada@example.com', '2026-02-02');
await users.update([2], (user) => ({ ...user, roles: new Set([...user.roles, 'admin']) }));

for await (const user of users.by.email.values({ startsWith: ['ada'] })) {
  console.log(`${user.email} joined on ${user.joined.toDateString()}`);
}
console.log(`since February: ${await users.by.joined.count({ gte: [new Date('2026-02-01')] })}`);
console.log(`an admin: ${(await users.by.role.get(['admin']))?.email}`);
console.log(`mails to send: ${mails.count()}`);

await engine.close();
console.log(`The store is in ${dataDir}`);
