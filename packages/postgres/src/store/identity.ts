/**
 * Tells whether two sessions reach the same store, so that their handles may share transactions. The URL does not: a pooler may
 * choose the database by the user. Nor does the store's id, which a dump or a clone of the server keeps.
 */
import { realTime } from '@htkv/store/internal';

import type { Session } from './session.ts';

/** Two servers that run at the same time differ in this. */
export const SERVER_START = "(date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint";
/** A session that does not answer in this time counts as another store. */
const ASKING_MS = 3000;

export interface Whereabouts {
  /** The address, the schema, the database and the store's id. */
  readonly place: string;
  /** {@link SERVER_START} when it was last read. */
  serverStart: string;
}

const identified = new WeakMap<Session, Whereabouts & { readonly identity: string }>();

/** `sessions` are all those that are open in this thread. */
export async function identify(
  session: Session,
  own: Whereabouts,
  sessions: () => readonly Session[],
): Promise<string> {
  const atPlace = (): Session[] => sessions().filter((each) => identified.get(each)?.place === own.place);
  const known = (): string | undefined => {
    const same = atPlace().find((each) => identified.get(each)!.serverStart === own.serverStart);
    return (identified.get(session) ?? (same && identified.get(same)))?.identity;
  };
  // Their server may have restarted or failed over since they were opened.
  if (known() === undefined) await Promise.allSettled(atPlace().map(readServerStart));
  const identity = known() ?? `${own.place} ${own.serverStart}`;
  identified.set(session, { ...own, identity });
  return identity;
}

async function readServerStart(session: Session): Promise<void> {
  const terms = { deadline: realTime.now() + ASKING_MS };
  const [row] = await session.routines.database.call(`select ${SERVER_START}`, [], terms);
  identified.get(session)!.serverStart = row![0]!;
}
