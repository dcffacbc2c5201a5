/** The data of a small application. */
import { until } from '@htkv/development/real-time';
import { open, type Database } from '@htkv/open';

export interface User {
  readonly id: number;
  readonly email: string;
}

export const key = (user: User): number => user.id;
export const email: { of: (user: User) => string; unique: true } = { of: (user) => user.email, unique: true };

export function openApplication(dataDir: string): Promise<Database> {
  return open(dataDir, { memoryBudget: 2 ** 24, durability: 'os' });
}

/** Has the users 1 and 2, a plain value, and the dead jobs `job-0`, `job-1` and so on in `mails`. */
export async function filledApplication(dataDir: string, deadJobs: number = 3): Promise<Database> {
  const db = await openApplication(dataDir);
  const users = await db.collection('users', { key, indexes: { email } });
  await users.putMany([1, 2].map((id) => ({ id, email: `${id}@example.com` })));
  await users.ready();
  await db.put('settings', { since: new Date(0) });
  const mails = db.queue('mails', { attempts: 1 });
  for (let to = 0; to < deadJobs; to += 1) await mails.add({ to }, { id: `job-${to}` });
  const worker = mails.work(() => Promise.reject(new Error('no\n\u001b[2Jroute')), {
    onError: () => undefined,
  });
  await until(async () => (await mails.counts()).dead === deadJobs);
  await worker.close();
  return db;
}
