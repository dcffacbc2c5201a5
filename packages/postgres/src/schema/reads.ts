/**
 * The reads of format 1. They are functions, because PostgreSQL keeps their plans also behind a pooler, which prepared statements
 * do not survive. Each sees one state. Bytes are returned as base64, whatever the setting `bytea_output`.
 *
 * A commit is visible shortly before it is durable. A read that depends on such a commit begins with a row whose last column,
 * `unflushed`, has its position. The client passes that to `htkv_await` before it uses the other rows.
 */
import { SETTINGS, USE_SCHEMA } from './terms.ts';

export const ENTRY = 'value text, version bigint, written_at bigint, expires_at bigint';
const IN_RANGE = 'key >= lower_key and key < upper_key';
const LIVE = 'htkv_is_live(expires_at, moment)';

const BEGIN = `#variable_conflict use_column
declare
  setting text;
  moment bigint;
begin
  ${USE_SCHEMA};
  moment := htkv_millis(statement_timestamp());`;

/** The total of `bytes` in the rows before this one. The length of a large value is known without fetching it. */
export function totalBefore(bytes: string, order: string): string {
  return `sum(${bytes}) over (order by ${order} rows unbounded preceding) - (${bytes})`;
}

/** Returns the first row if a group that is not yet durable has changed a `key` that satisfies the condition. */
function reportUnflushed(condition: string): string {
  return `if (select max(sequence) from htkv_groups) > (select max(sequence) from htkv_flushes) then
    unflushed := (select max(g.sequence) from htkv_groups g, unnest(g.keys) changed(key)
      where g.sequence > (select max(sequence) from htkv_flushes) and (${condition}));
    if unflushed is not null then return next; end if;
    unflushed := null;
  end if;`;
}

/** The live entries of the range. A plan has one direction, so each query exists twice. */
function inBothDirections(statement: (entries: string, order: string) => string): string {
  const entries = (order: string): string =>
    `select * from htkv_entries where ${IN_RANGE} and ${LIVE} order by key ${order}`;
  return `if is_reverse then
    ${statement(entries('desc'), 'desc')}
  else
    ${statement(entries('asc'), 'asc')}
  end if;`;
}

const GET = `
-- The entries of the keys that have one, up to the entry with which the values reach bytes_max.
create function htkv_get(store text, wanted bytea[], bytes_max int)
returns table (slot bigint, ${ENTRY}, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  ${reportUnflushed('key = any(wanted)')}
  return query select slot, encode(value, 'base64'), version, written_at, expires_at, null::bigint
    from (
      select k.slot, e.*, ${totalBefore('length(e.value)', 'k.slot')} as bytes_before
      from unnest(wanted) with ordinality k(key, slot),
        lateral (select * from htkv_entries where key = k.key and ${LIVE} limit 1) e) found
    where bytes_before < bytes_max;
end $$;
`;

const RANGES = `
-- A page of a range, up to the entry with which the values reach bytes_max.
create function htkv_page(store text, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, bytes_max int)
returns table (key text, ${ENTRY}, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  ${reportUnflushed(IN_RANGE)}
  ${inBothDirections(
    (entries, order) => `return query
      select encode(key, 'base64'), encode(value, 'base64'), version, written_at, expires_at, null::bigint
      from (select *, ${totalBefore('length(value)', `key ${order}`)} as bytes_before from (${entries} limit most) e) page
      where bytes_before < bytes_max;`,
  )}
end $$;

-- The same without values, after the first skipped keys.
create function htkv_keys(store text, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, skipped bigint)
returns table (key text, version bigint, expires_at bigint, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  ${reportUnflushed(IN_RANGE)}
  ${inBothDirections(
    (entries) => `return query
      select encode(key, 'base64'), version, expires_at, null::bigint from (${entries} offset skipped limit most) e;`,
  )}
end $$;

-- A row with the value of other_key, and then the entries of a range with their targets. The key of a target is the prefix
-- and the value of its link. If the targets exceed bytes_max, their values are null.
create function htkv_links(
  store text, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, bytes_max int, prefix bytea, other_key bytea
) returns table (key text, ${ENTRY}, ${ENTRY.replaceAll(/\w+ \w+/g, 'target_$&')}, unflushed bigint)
language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  ${inBothDirections((entries) =>
    reportUnflushed(
      `${IN_RANGE} or key = other_key or key in (select prefix || value from (${entries} limit most) l)`,
    ),
  )}
  value := (select encode(value, 'base64') from htkv_entries where key = other_key and ${LIVE});
  return next;
  ${inBothDirections(
    (entries) => `return query
      select encode(l.key, 'base64'), encode(l.value, 'base64'), l.version, l.written_at, l.expires_at,
        case when sum(length(t.value)) over () <= bytes_max then encode(t.value, 'base64') end,
        t.version, t.written_at, t.expires_at, null::bigint
      from (${entries} limit most) l
        left join lateral (select * from htkv_entries where key = prefix || l.value and ${LIVE} limit 1) t on true;`,
  )}
end $$;

-- It is planned for each range, because a scan of the whole table is faster for a large part of it.
create function htkv_count_keys(lower_key bytea, upper_key bytea, most bigint, moment bigint) returns bigint language plpgsql stable
set enable_seqscan = on set enable_bitmapscan = on set plan_cache_mode = force_custom_plan as $$
begin
  return (select count(*) from (select from htkv_entries where ${IN_RANGE} and ${LIVE} limit most) e);
end $$;

create function htkv_count(store text, lower_key bytea, upper_key bytea, most bigint)
returns table (key_count bigint, unflushed bigint) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  ${reportUnflushed(IN_RANGE)}
  key_count := htkv_count_keys(lower_key, upper_key, most, moment);
  return next;
end $$;
`;

const CHECK = `
-- Whether the conditions of a commit without commands hold. It needs neither the lock nor the right to write: commits
-- become visible in their order.
create function htkv_check(
  store text, keys bytea[], flags int[], slots int[], expected bigint[], ranges bytea[],
  out read_at bigint, out flushed bigint, out outcomes int[]
) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  read_at := moment;
  flushed := (select max(sequence) from htkv_flushes);
  outcomes := (htkv_plan(moment, flags, slots, null, null, null, expected, ranges, htkv_read_heads(keys, false), 0)).outcomes;
end $$;
`;

/** `tables` are all that grow. */
export const statsSql = (create: string, tables: string): string => `
-- Beyond counted_max keys, their number is the estimate of PostgreSQL, which includes system keys and expired entries.
${create} function htkv_stats(
  store text, counted_max bigint,
  out key_count bigint, out bytes bigint, out latest_version bigint, out flushed bigint, out store_id uuid, out is_writable boolean
) language plpgsql stable ${SETTINGS} as $$
${BEGIN}
  key_count := htkv_count_keys(decode('00', 'hex'), decode('01', 'hex'), counted_max, moment);
  if key_count = counted_max then
    key_count := (select greatest(counted_max, reltuples, pg_stat_get_live_tuples(oid)) from pg_class where oid = 'htkv_entries'::regclass);
  end if;
  bytes := (select sum(pg_total_relation_size(each))
    from unnest('{${tables}}'::regclass[]) each);
  latest_version := (select latest_version from htkv_groups order by sequence desc limit 1);
  flushed := (select max(sequence) from htkv_flushes);
  store_id := (select id from htkv_store);
  is_writable := htkv_may_write();
end $$;
`;

export const GROWING_TABLES = 'htkv_entries,htkv_tombstones,htkv_groups,htkv_flushes';
export const READS: string = GET + RANGES + CHECK + statsSql('create', GROWING_TABLES);
