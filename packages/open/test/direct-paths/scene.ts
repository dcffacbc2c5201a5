/** The collections that the program of the comparison uses, and the points at which it can interrupt their calls. */
import type { Database } from '@htkv/open';

export interface User {
  readonly id: number | string;
  readonly email: string;
  readonly group: number;
  readonly tags: readonly string[];
  readonly visits: number;
  readonly extra?: unknown;
}

export interface Note {
  readonly id: number;
  readonly title: string;
}

export interface Interruptions {
  /** Runs once, in the next call of an index function. */
  inIndex: (() => void) | undefined;
  /** While it is set, the schema of the users is asynchronous, and waits for its result. */
  inSchema: (() => Promise<void>) | undefined;
}

export type Scene = Awaited<ReturnType<typeof sceneOf>>;

export const NOTES = 8;

/** Stores the notes in the form that {@link sceneOf} migrates. */
export async function storeOldNotes(db: Database): Promise<void> {
  const notes = await db.collection('notes', { key: (note: { id: number; name: string }) => note.id });
  await notes.putMany(Array.from({ length: NOTES }, (_, id) => ({ id, name: `name ${id}` })));
}

export async function sceneOf(db: Database) {
  const interruptions: Interruptions = { inIndex: undefined, inSchema: undefined };
  const validate = (given: unknown): { value: User } | { issues: { message: string }[] } => {
    const user = given as User;
    if (typeof user.email !== 'string' || user.visits < 0) return { issues: [{ message: 'not a user' }] };
    return { value: { ...user, email: user.email.toLowerCase() } };
  };
  const schema = {
    '~standard': {
      version: 1 as const,
      types: undefined as { input: User; output: User } | undefined,
      validate: (given: unknown) => interruptions.inSchema?.().then(() => validate(given)) ?? validate(given),
    },
  };
  const users = await db.collection('users', {
    schema,
    key: (user) => user.id,
    indexes: {
      email: { of: (user) => user.email, unique: true },
      tags: { each: (user) => user.tags },
      group: (user): [number, Date] => {
        const { inIndex } = interruptions;
        interruptions.inIndex = undefined;
        inIndex?.();
        if (user.group < 0) throw new RangeError('no such group');
        return [user.group, new Date(user.group % 2)];
      },
    },
  });
  const notes = await db.collection('notes', {
    key: (note: Note) => note.id,
    version: 1,
    migrate: ({ id, name }: { id: number; name: string }): Note => {
      if (id % 4 === 1) throw new RangeError('cannot be migrated');
      return { id, title: name };
    },
    indexes: { title: (note: Note) => note.title },
  });
  await notes.ready();
  return { db, users, notes, jobs: db.queue('jobs'), interruptions };
}
