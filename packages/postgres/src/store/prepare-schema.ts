/** Makes sure that a schema has a store which this release can use, by creating or upgrading it if that is allowed. */
import { CodedError, errorCode } from '@htkv/state';
import { realTime } from '@htkv/store/internal';

import { defaultGrantsSql, noteExposureSql } from '../schema/default-privileges.ts';
import { upgradeSql } from '../schema/schema-sql.ts';
import { SERVER_START, type Whereabouts } from './identity.ts';
import type { Session } from './session.ts';

export interface SchemaWishes {
  readonly createIfMissing: boolean;
  readonly readOnly: boolean;
  readonly historyMs: number | undefined;
}

interface Found {
  /** 0 without a store. */
  readonly format: number;
  /** The oldest format whose routines the schema still has. */
  readonly oldestFormat: number;
  readonly historyMs?: number;
  /** The other roles that default privileges may have let in. */
  readonly exposedTo?: string | undefined;
  readonly whereabouts?: Whereabouts;
}

/** An upgrade that waits for a table makes all other calls wait behind it. */
const UPGRADE_SETTINGS = "set transaction isolation level read committed; set local lock_timeout = '5s';";
const ASK_ADMINISTRATOR = 'have an administrator run schemaSql(); see docs/operate/postgres.md#roles';

/** `steps` lead to the format of this release. The `place` of the result lacks the address. */
export async function prepareSchema(
  session: Session,
  steps: readonly string[],
  wishes: SchemaWishes,
): Promise<Whereabouts> {
  const { database, schema } = session.routines;
  let found = await inspect(session);
  // Revoking them unasked could lock out a role that the application uses elsewhere.
  if (found.exposedTo !== undefined && !wishes.readOnly) {
    // Only the owner may write this note.
    await database
      .call(UPGRADE_SETTINGS + noteExposureSql(schema), undefined, { isLong: true })
      .catch(() => undefined);
    throw new CodedError(
      'POSTGRES_EXPOSED',
      `default privileges may have given ${found.exposedTo} access to the store in the schema ${schema}; have its owner run the output ` +
        `of schemaSql('${schema}'), which revokes that access, and then grant it to the roles that need it; see docs/operate/postgres.md#roles`,
    );
  }
  if (found.format < steps.length) {
    if (found.format === 0 && (wishes.readOnly || !wishes.createIfMissing))
      throw new CodedError(
        'STORAGE_NOT_FOUND',
        `the schema ${schema} has no store; check the database and the parameter schema of the URL`,
      );
    const problem = `the store in the schema ${schema} has format ${found.format}, and this release needs ${steps.length}`;
    if (wishes.readOnly) throw new CodedError('POSTGRES_FORMAT', `${problem}; open it once without readOnly`);
    try {
      await database.call(UPGRADE_SETTINGS + upgradeSql(schema, steps), undefined, { isLong: true });
    } catch (cause) {
      const isForbidden = (cause as CodedError).details['state'] === '42501';
      throw isForbidden ? mayNotUpgrade(found.format, schema, problem, cause) : cause;
    }
    found = await inspect(session);
  }
  if (found.oldestFormat > steps.length)
    throw new CodedError(
      'POSTGRES_FORMAT',
      `the store in the schema ${schema} requires format ${found.oldestFormat}, and this release has ${steps.length}; use a newer release`,
    );
  if (wishes.historyMs !== undefined && wishes.historyMs !== found.historyMs)
    await database.call(`update "${schema}".htkv_store set history_ms = $1`, [wishes.historyMs]);
  return found.whereabouts!;
}

function mayNotUpgrade(format: number, schema: string, problem: string, cause: unknown): CodedError {
  return format === 0
    ? new CodedError(
        'POSTGRES_REFUSED',
        `the role may not create the store ${schema}; ${ASK_ADMINISTRATOR}`,
        { cause },
      )
    : new CodedError('POSTGRES_FORMAT', `${problem}; ${ASK_ADMINISTRATOR}`, { cause });
}

/** Every format has these columns. */
async function inspect({ routines: { database, schema }, clock }: Session): Promise<Found> {
  const text = `select format, oldest_format, history_ms, floor(date_part('epoch', statement_timestamp()) * 1000)::bigint,
    current_setting('transaction_read_only'), id || ' ' || current_database(), ${SERVER_START}, roles
    from "${schema}".htkv_store, (select string_agg(distinct grantee, ', ') as roles from (${defaultGrantsSql('$1')}) grants
      where grantee <> quote_ident(current_user)) exposure`;
  const sentAt = realTime.now();
  try {
    const [format, oldestFormat, historyMs, time, isReadOnly, place, serverStart, exposedTo] = (
      await database.call(text, [schema])
    )[0]!;
    clock.observe(Number(time), sentAt);
    database.wasWritable ||= isReadOnly === 'off';
    return {
      format: Number(format),
      oldestFormat: Number(oldestFormat),
      historyMs: Number(historyMs),
      exposedTo: exposedTo ?? undefined,
      whereabouts: { place: place!, serverStart: serverStart! },
    };
  } catch (error) {
    if (errorCode(error) === 'STORAGE_NOT_FOUND') return { format: 0, oldestFormat: 0 };
    throw error;
  }
}
