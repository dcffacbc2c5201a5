/** Format 2: `htkvctl copy --finish` can seal a store, whose commits then fail. Clients of format 1 keep working, and are refused too. */
import { applySql } from './commit-steps.ts';

/** The SQL state of that refusal. Its detail is the store's new location. */
export const SEALED = 'HT002';

/** Tells a store from a restored dump of it, which has other OIDs, or the same ones in another cluster. `table` is that of `htkv_store`. */
export function placeSql(table: string): string {
  return `(select system_identifier from pg_catalog.pg_control_system()) || ' ' ||
    (select oid from pg_catalog.pg_database where datname = current_database()) || ' ' || ${table}`;
}

// Only a store that has been sealed pays for the inner query.
const CHECK = `
  declare
    target text := (select sealed_for from htkv_store);
  begin
    if target is not null then
      if (select s.sealed_in = ${placeSql('s.tableoid')} from htkv_store s) then
        raise 'the store has moved to %, and takes no more writes', target using errcode = '${SEALED}', detail = target;
      end if;
    end if;
  end;
`;

export const SEAL: string = `
alter table htkv_store add column sealed_for text, add column sealed_in text;
${applySql('create or replace', CHECK)}`;
