/** The script that creates a store, or brings it to the format of this release. */
import { ArgumentRangeError } from '@htkv/state/internal';

import { CHANGES } from './changes.ts';
import { COMMIT_RULES } from './commit-rules.ts';
import { COMMIT_STEPS } from './commit-steps.ts';
import { EXTEND_GRANTS, PROTECT_SCHEMA, PROTECT_TABLES, TABLES_OF_STORE } from './default-privileges.ts';
import { PAST_STATES } from './past-states.ts';
import { READS } from './reads.ts';
import { SEAL } from './seal.ts';
import { TABLES } from './tables.ts';
import { COMMIT_LOCK } from './terms.ts';
import { TIDY } from './tidy.ts';

/** Step `n` leads from format `n` to `n + 1`. A released step never changes; see docs/internals/postgres.md. */
export const FORMAT_STEPS: readonly string[] = [
  TABLES + COMMIT_RULES + COMMIT_STEPS + READS + CHANGES + TIDY,
  SEAL + PAST_STATES,
];
export const DEFAULT_SCHEMA = 'htkv';

const NAME = /^(?!pg_)[\w-]{1,63}$/;

/**
 * Returns a statement that creates a store in `schema` (default: `htkv`), or upgrades it to the format of this release. It also revokes,
 * once, what default privileges may have granted on the store. An administrator runs it for an application whose role may not create tables.
 */
export function schemaSql(schema: string = DEFAULT_SCHEMA): string {
  return upgradeSql(schema, FORMAT_STEPS);
}

/** A schema is the only name that appears in SQL, because an identifier cannot be a parameter. Throws a `RangeError`. */
export function checkedSchema(name: string): string {
  if (typeof name === 'string' && NAME.test(name)) return name;
  throw new ArgumentRangeError(
    'the schema name must be 1 to 63 ASCII letters, digits, underscores and hyphens, and must not begin with pg_',
  );
}

export function upgradeSql(schema: string, steps: readonly string[]): string {
  const upgrades = steps.map(
    (step, from) => `if found_format = ${from} then
${step}
update htkv_store set format = ${from + 1} returning format into found_format;
end if;`,
  );
  // `if not exists` neither excludes a process that starts at the same time, nor works without the right to create.
  return `do $htkv$
declare
  store constant text := '${checkedSchema(schema)}';
  old_path constant text := current_setting('search_path');
  found_format int := 0;
  old_tables oid[];
  item record;
begin
perform pg_advisory_xact_lock(hashtext('htkv'), hashtext(store));
if not exists (select from pg_catalog.pg_namespace where nspname = store) then
  execute format('create schema %I', store);
  ${PROTECT_SCHEMA}
end if;
perform set_config('search_path', quote_ident(store) || ', pg_temp', true);
if exists (select from pg_catalog.pg_tables where schemaname = store and tablename = 'htkv_store') then
  select format into strict found_format from htkv_store;
  if found_format < ${steps.length} then
    perform pg_advisory_xact_lock(${COMMIT_LOCK});
    old_tables := ${TABLES_OF_STORE};
  end if;
end if;

${upgrades.join('\n\n')}

${PROTECT_TABLES}

if old_tables is not null then
${EXTEND_GRANTS}
end if;

perform set_config('search_path', old_path, true);
end $htkv$;
`;
}
