/**
 * Format 2: reads of a past state, which hold no connection. An entry has the position of the group that wrote it, and one that is
 * replaced or deleted moves to `htkv_replaced` for as long as the history has the group that did so.
 */
import { writeSql } from './commit-steps.ts';
import { ENTRY, GROWING_TABLES, statsSql, totalBefore } from './reads.ts';
import { GRACE_MS, SETTINGS, USE_SCHEMA } from './terms.ts';
import { removeExpiredSql, removeHistorySql, ROWS_MAX } from './tidy.ts';

/** The SQL state of a read whose state has left the history. */
export const STATE_LOST = 'HT003';

/** A step of a range passes at most about so many rows of each table, whether or not the state has them. */
const ROWS_PER_STEP = 1024;

/** How long a state lasts, and so how long expired entries stay. */
export const KEPT_MS: string = `(select greatest(history_ms, ${GRACE_MS}) from htkv_store)`;
const REPLACE = 'create or replace';
const IN_STATE = 'sequence <= state and htkv_is_live(expires_at, moment)';
const COLUMNS = 'version, written_at, expires_at, key, value, sequence';

const TABLE = `
alter table htkv_entries add column sequence bigint not null default 0;
create table htkv_replaced (
  like htkv_entries including storage,
  replaced_by bigint,
  primary key (key, replaced_by)
) with (autovacuum_vacuum_scale_factor = 0.1, toast.autovacuum_vacuum_scale_factor = 0.1);
for item in select relowner::regrole as owner from pg_catalog.pg_class where oid = 'htkv_entries'::regclass loop
  execute format('alter table htkv_replaced owner to %s', item.owner);
end loop;
`;

const KEEP = `
  insert into htkv_replaced (${COLUMNS}, replaced_by)
    select ${COLUMNS}, group_sequence from htkv_entries where key = any(array(
      select keys[h.slot] from unnest(heads) with ordinality h(version, gone_at, is_deleted, item, slot) where h.item is not null));`;

/** No state that is still valid needs what the oldest kept group, or an earlier one, has replaced. */
const REMOVE = `
  if first_kept is not null then
    select min(sequence) into removed from (
      select sequence, ${totalBefore('change_count', 'sequence')} as changes_before from htkv_groups where sequence < first_kept) old
      where changes_before > ${ROWS_MAX};
    has_more := removed is not null;
    first_kept := least(first_kept, removed, (select max(sequence) from htkv_flushes));
    delete from htkv_replaced where ctid = any(array(
      select r.ctid from htkv_groups g, unnest(g.keys) changed(key),
        lateral (select ctid from htkv_replaced where key = changed.key and replaced_by = g.sequence limit 1) r
      where g.sequence <= first_kept));
  end if;`;

/** The entries of the state whose keys satisfy a condition, in no order. */
function entriesWhere(condition: string): string {
  return `select ${COLUMNS} from htkv_entries where ${condition} and ${IN_STATE}
      union all select ${COLUMNS} from htkv_replaced where ${condition} and replaced_by > state and ${IN_STATE}`;
}

const BEGIN = `#variable_conflict use_column
declare
  setting text;
begin
  ${USE_SCHEMA};
  if not exists (select from htkv_groups where sequence = state)
    or htkv_millis(statement_timestamp()) - moment >= ${KEPT_MS} then
    raise 'the state has left the history' using errcode = '${STATE_LOST}';
  end if;`;

/** The last key of the next step, or null if the range ends within it. */
function stepEnd(order: 'asc' | 'desc'): string {
  const keyIn = (table: string): string =>
    `(select key from ${table} where key >= lower_key and key < upper_key order by key ${order} offset ${ROWS_PER_STEP} limit 1)`;
  return `(select key from (values (${keyIn('htkv_entries')}), (${keyIn('htkv_replaced')})) ends(key) order by key ${order} nulls last limit 1)`;
}

const RANGE = `
-- The entries of a range in order, after the first skipped ones. It goes in steps, because a single query would pass all later
-- writes of the range before it could return its first row.
create function htkv_past_range(state bigint, moment bigint, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, skipped bigint)
returns setof htkv_entries language plpgsql stable ${SETTINGS} as $$
#variable_conflict use_column
declare
  step_end bytea;
  step_lower bytea;
  step_upper bytea;
  passed bigint;
begin
  while most is null or most > 0 loop
    if is_reverse then step_end := ${stepEnd('desc')}; else step_end := ${stepEnd('asc')}; end if;
    step_lower := case when is_reverse then coalesce(step_end, lower_key) else lower_key end;
    step_upper := case when is_reverse then upper_key else coalesce(step_end || decode('00', 'hex'), upper_key) end;
    return query select * from (${entriesWhere('key >= step_lower and key < step_upper')}) e
      order by case when is_reverse then key end desc, key offset skipped limit most;
    get diagnostics passed = row_count;
    most := most - passed;
    exit when step_end is null;
    if passed > 0 then
      skipped := 0;
    elsif skipped > 0 then
      skipped := skipped - (select count(*) from (${entriesWhere('key >= step_lower and key < step_upper')}) e);
    end if;
    if is_reverse then upper_key := step_lower; else lower_key := step_upper; end if;
  end loop;
end $$;
`;

const READS = `
-- The present state: its position and its time. Like a read, it begins with a row for htkv_await if that is not yet durable.
create function htkv_state(store text)
returns table (state bigint, moment bigint, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
declare
  setting text;
begin
  ${USE_SCHEMA};
  state := (select max(sequence) from htkv_groups);
  moment := htkv_millis(statement_timestamp());
  if state > (select max(sequence) from htkv_flushes) then return query select state, moment, state; end if;
  return next;
end $$;

-- These return what the functions without "past" do. Their rows are durable, so unflushed is null.
create function htkv_past_get(store text, wanted bytea[], bytes_max int, state bigint, moment bigint)
returns table (slot bigint, ${ENTRY}, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  return query select slot, encode(value, 'base64'), version, written_at, expires_at, null::bigint
    from (
      select k.slot, e.*, ${totalBefore('length(e.value)', 'k.slot')} as bytes_before
      from unnest(wanted) with ordinality k(key, slot), lateral (
        select * from (
          (select ${COLUMNS} from htkv_replaced where key = k.key and replaced_by > state order by replaced_by limit 1)
          union all select ${COLUMNS} from htkv_entries where key = k.key) versions
        where ${IN_STATE} limit 1) e) found
    where bytes_before < bytes_max;
end $$;

create function htkv_past_page(
  store text, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, bytes_max int, state bigint, moment bigint
) returns table (key text, ${ENTRY}, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  return query select encode(key, 'base64'), encode(value, 'base64'), version, written_at, expires_at, null::bigint
    from (
      select *, ${totalBefore('length(value)', 'ordinality')} as bytes_before
      from htkv_past_range(state, moment, lower_key, upper_key, is_reverse, most, 0) with ordinality) page
    where bytes_before < bytes_max order by ordinality;
end $$;

create function htkv_past_keys(
  store text, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, skipped bigint, state bigint, moment bigint
) returns table (key text, version bigint, expires_at bigint, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  return query select encode(key, 'base64'), version, expires_at, null::bigint
    from htkv_past_range(state, moment, lower_key, upper_key, is_reverse, most, skipped);
end $$;

create function htkv_past_count(store text, lower_key bytea, upper_key bytea, most bigint, state bigint, moment bigint)
returns table (key_count bigint, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  key_count := (select count(*) from (${entriesWhere('key >= lower_key and key < upper_key')} limit most) e);
  return next;
end $$;
`;

export const PAST_STATES: string =
  TABLE +
  writeSql(REPLACE, KEEP, true) +
  RANGE +
  READS +
  removeHistorySql(REPLACE, REMOVE, ' or has_more is true') +
  removeExpiredSql(REPLACE, KEPT_MS) +
  statsSql(REPLACE, `${GROWING_TABLES},htkv_replaced`);
