/** What one call of `openPostgres` has opened. Handles with the same URL and options share their connections and their session. */
import { PendingCalls } from '@htkv/store/internal';

import type { Address } from '../connection/address.ts';
import { Database } from '../connection/database.ts';
import { storeClosed } from '../connection/failures.ts';
import type { Library } from '../connection/library.ts';
import { Routines } from '../connection/routines.ts';
import type { PostgresWatch } from '../watch/postgres-watch.ts';
import { identify, type Whereabouts } from './identity.ts';
import { Session } from './session.ts';
import type { Read } from './stored-entries.ts';

export interface HandleSettings {
  readonly connectionsMax: number;
  readonly timeoutMs: number;
  readonly readOnly: boolean;
}

/** Values that are made for their first user, and closed after the last. */
class Shared<Value extends { close(): unknown }> {
  readonly #members = new Map<string, { readonly value: Value; users: number }>();

  use(name: string, create: () => Value): Value {
    const member = this.#members.get(name) ?? { value: create(), users: 0 };
    this.#members.set(name, member);
    member.users += 1;
    return member.value;
  }

  values(): Value[] {
    return Array.from(this.#members.values(), ({ value }) => value);
  }

  async release(name: string): Promise<void> {
    const member = this.#members.get(name)!;
    if ((member.users -= 1) > 0) return;
    this.#members.delete(name);
    await member.value.close();
  }
}

const databases = new Shared<Database>();
const sessions = new Shared<Session>();

export class Handle {
  readonly session: Session;
  /** The address, until {@link identify} has made it the same for exactly the handles of this store. */
  identity: string;
  readonly isReadOnly: boolean;
  readonly writes: PendingCalls = new PendingCalls();
  readonly watches: Set<PostgresWatch> = new Set();
  readonly #names: { readonly database: string; readonly session: string };
  #closing: Promise<void> | undefined;
  #isClosed = false;

  constructor(library: Library, address: Address, { connectionsMax, timeoutMs, readOnly }: HandleSettings) {
    const { connectionString, schema } = address;
    const name = `${connectionsMax} ${timeoutMs} ${connectionString}`;
    const names = (this.#names = { database: name, session: `${schema} ${name}` });
    const database = databases.use(
      name,
      () => new Database(library, connectionString, connectionsMax, timeoutMs),
    );
    this.session = sessions.use(names.session, () => new Session(new Routines(database, schema)));
    this.identity = address.place;
    this.isReadOnly = readOnly;
  }

  async identify({ place, serverStart }: Whereabouts): Promise<void> {
    const own = { place: `${this.identity} ${place}`, serverStart };
    this.identity = await identify(this.session, own, () => sessions.values());
  }

  requireOpen(): void {
    if (this.#isClosed) throw storeClosed();
  }

  readonly read: Read = (routine, values, isLong) =>
    this.#isClosed ? Promise.reject(storeClosed()) : this.session.read(routine, values, isLong);

  /** Calls that are still running when the last handle of their database closes reject. */
  close(waitsForWrites: boolean): Promise<void> {
    return (this.#closing ??= this.#close(waitsForWrites));
  }

  async #close(waitsForWrites: boolean): Promise<void> {
    if (waitsForWrites && !this.writes.isEmpty) await this.writes.settled();
    this.#isClosed = true;
    for (const watch of this.watches) void watch.return();
    await sessions.release(this.#names.session);
    await databases.release(this.#names.database);
  }
}
