/** How format 1 removes history, tombstones and expired entries. It never takes the lock of commits. */
import { GRACE_MS, SETTINGS, IS_STRICTER, NEXT_TRANSACTION, USE_SCHEMA } from './terms.ts';

/** Few large steps, because each begins with the dead rows that an open transaction elsewhere keeps in the indexes. */
export const ROWS_MAX = 100_000;
const GROUPS_MAX = 20_000;
/** A commit that replaces one of these entries waits for the step. */
const ENTRIES_PER_STEP = 1000;

/** `beforeGroups` may lower `first_kept`, and `isCut` then says so. */
export const removeHistorySql = (create: string, beforeGroups: string, isCut: string): string => `
-- Returns whether more may be left. The newest of the old groups stays: it is the position of a watch that has missed nothing.
${create} function htkv_remove_history() returns boolean language plpgsql ${SETTINGS} as $$
declare
  moment bigint := htkv_millis(statement_timestamp());
  kept_ms bigint := (select greatest(history_ms, ${GRACE_MS}) from htkv_store);
  first_kept bigint;
  removed bigint;
  has_more boolean;
begin
  -- A group from the far future, before the clock was corrected, must not keep all that follow it.
  select max(sequence) filter (where abs(moment - committed_at) > kept_ms) into first_kept
    from (select sequence, committed_at from htkv_groups order by sequence limit ${GROUPS_MAX + 1}) oldest;${beforeGroups}
  delete from htkv_groups where sequence < least(first_kept, (select max(sequence) from htkv_flushes)) and first_kept is not null;
  get diagnostics removed = row_count;
  has_more := removed = ${GROUPS_MAX}${isCut};

  delete from htkv_flushes where ctid = any(array(
    select ctid from htkv_flushes where sequence < (select max(sequence) from htkv_flushes) order by sequence limit ${ROWS_MAX}));
  get diagnostics removed = row_count;
  has_more := has_more or removed = ${ROWS_MAX};

  delete from htkv_tombstones where ctid = any(array(
    select ctid from htkv_tombstones where removed_at <= moment - ${GRACE_MS} order by removed_at limit ${ROWS_MAX}));
  get diagnostics removed = row_count;
  return has_more or removed = ${ROWS_MAX};
end $$;
`;

/** `keptMs` is an SQL expression. */
export const removeExpiredSql = (create: string, keptMs: string): string => `
-- Removes some entries that have expired from since on. Returns where to continue, or null at the end.
${create} function htkv_remove_expired(since bigint) returns bigint language plpgsql ${SETTINGS} as $$
declare
  until bigint := htkv_millis(statement_timestamp()) - ${keptMs};
  reached bigint;
begin
  with removed as (
    delete from htkv_entries where ctid = any(array(
      select ctid from htkv_entries where expires_at between since and until
      order by expires_at limit ${ENTRIES_PER_STEP} for update skip locked))
    returning expires_at)
  select case when count(*) = ${ENTRIES_PER_STEP} then max(expires_at) end into reached from removed;
  return reached;
end $$;
`;

const STEPS = `
create procedure htkv_tidy(store text, out has_more boolean) language plpgsql as $$
declare
  ${IS_STRICTER};
  setting text;
  since bigint := 0;
begin
  if is_stricter then ${NEXT_TRANSACTION}; end if;
  ${USE_SCHEMA};
  has_more := false;
  if not pg_try_advisory_xact_lock('htkv_store'::regclass::oid::int, 1) then return; end if;
  setting := set_config('synchronous_commit', 'off', true);
  has_more := htkv_remove_history();
  for step in 1..${ROWS_MAX / ENTRIES_PER_STEP} loop
    ${NEXT_TRANSACTION};
    ${USE_SCHEMA};
    setting := set_config('synchronous_commit', 'off', true);
    since := htkv_remove_expired(since);
    exit when since is null;
  end loop;
  commit;
  has_more := has_more or since is not null;
end $$;
`;

export const TIDY: string =
  removeHistorySql('create', '', '') + removeExpiredSql('create', String(GRACE_MS)) + STEPS;
