/**
 * How format 1 commits a group, in one call and up to three transactions:
 *
 * 1. `htkv_apply` takes the lock, plans and writes. Its commit does not wait for the disk, so the lock is held only briefly, and
 *    all processes share a flush.
 * 2. A row in `htkv_flushes` is committed durably, and with it everything before. Reads and watches wait for that row.
 * 3. Listeners are notified. That takes a lock of the whole server, which must not be held during a flush.
 */
import {
  CHANNEL,
  COMMIT_LOCK,
  FLAGS,
  SETTINGS,
  IS_STRICTER,
  LOCK_TIMEOUT,
  NEXT_TRANSACTION,
  NOTIFY_PERIOD_MS,
  RETRY_MS_MAX,
  TOO_LATE,
  USE_SCHEMA,
} from './terms.ts';

const TIDY_PERIOD_MS = 10_000;

const ITEMS = `keys bytea[], flags int[], slots int[], vals bytea[], versions bigint[], timestamps bigint[], expiries bigint[],
  expected bigint[], ranges bytea[]`;

/** If another session is flushing the same group, this waits for it, and then takes the action `onConflict`. */
function flush(sequence: string, onConflict: string): string {
  return `if current_setting('synchronous_commit') = 'off' then setting := set_config('synchronous_commit', 'on', true); end if;
  setting := set_config('lock_timeout', ${LOCK_TIMEOUT}, true);
  -- Only a warning tells that the wait for a synchronous replica was cancelled.
  setting := set_config('client_min_messages', 'warning', true);
  insert into htkv_flushes values (${sequence}) on conflict (sequence) do ${onConflict};`;
}

/** Format 2 keeps what an entry replaces, and gives it the position of its group. */
export const writeSql = (create: string, keep: string, sequence?: true): string => `
-- Writes the last record of each key that the group has changed.
${create} function htkv_write_entries(
  heads htkv_head[], keys bytea[], vals bytea[], timestamps bigint[], moment bigint, group_sequence bigint, flags int[]
) returns boolean language plpgsql as $$
declare
  all_flags int := 0;
  flag int;
begin
  foreach flag in array flags loop all_flags := all_flags | flag; end loop;${keep}
  if all_flags & ${FLAGS.set} <> 0 then
    insert into htkv_entries (version, written_at, expires_at, key, value${sequence ? ', sequence' : ''})
      select h.version, coalesce(timestamps[h.item], moment), htkv_expiry_of(h.gone_at, false), keys[h.slot], vals[h.item]${sequence ? ', group_sequence' : ''}
      from unnest(heads) with ordinality h(version, gone_at, is_deleted, item, slot)
      where h.item is not null and not h.is_deleted
      on conflict (key) do update set
        version = excluded.version, written_at = excluded.written_at, expires_at = excluded.expires_at, value = excluded.value${sequence ? ', sequence = excluded.sequence' : ''};
  end if;
  if all_flags & ${FLAGS.delete} <> 0 then
    with buried as (
      insert into htkv_tombstones (sequence, version, removed_at, key)
        select group_sequence, h.version, h.gone_at, keys[h.slot]
        from unnest(heads) with ordinality h(version, gone_at, is_deleted, item, slot)
        where h.item is not null and h.is_deleted
        returning key)
    delete from htkv_entries where key = any(array(select key from buried));
  end if;
  return true;
end $$;
`;

/** `check` runs under the lock, before a new group is applied. */
export const applySql = (create: string, check: string): string => `
-- Applies a group, or repeats the reply if its token is known. Versions and sequences are at least the time in microseconds,
-- so those of commits that a crash or a failover has lost are not used again.
${create} function htkv_apply(
  group_token uuid, sent_at bigint, ${ITEMS},
  out moment bigint, out previous_moment bigint, out group_sequence bigint, out item_outcomes int[], out new_versions bigint[]
) language plpgsql ${SETTINGS} as $$
#variable_conflict use_variable
declare
  is_done boolean;
  newest record;
  plan record;
  change htkv_head;
  new_timestamps bigint[];
  new_expiries bigint[];
  new_keys bytea[];
  new_vals bytea[];
begin
  is_done := pg_advisory_xact_lock(${COMMIT_LOCK}) is not null;
  select g.sequence, g.latest_version, g.committed_at, exists (select from htkv_groups where token = group_token) as is_repeated
    into newest from htkv_groups g order by g.sequence desc limit 1;
  moment := htkv_millis(clock_timestamp());

  if newest.is_repeated then
    select g.sequence, g.outcomes, g.versions into strict group_sequence, item_outcomes, new_versions
      from htkv_groups g where g.token = group_token;
    return;
  elsif moment > sent_at + ${RETRY_MS_MAX} then
    raise 'the commit has arrived too late' using errcode = '${TOO_LATE}';
  end if;
${check}
  plan := htkv_plan(
    moment, flags, slots, versions, timestamps, expiries, expected, ranges,
    htkv_read_heads(keys, versions is not null), newest.latest_version);
  previous_moment := newest.committed_at;
  group_sequence := greatest(newest.sequence + 1, moment * 1000) + cardinality(plan.changes);
  item_outcomes := plan.outcomes;
  is_done := htkv_write_entries(plan.heads, keys, vals, timestamps, moment, group_sequence, flags);

  foreach change in array plan.changes loop
    new_versions := new_versions || change.version;
    new_timestamps := new_timestamps || coalesce(timestamps[change.item], moment);
    new_expiries := new_expiries || htkv_expiry_of(change.gone_at, change.is_deleted);
    new_keys := new_keys || keys[slots[change.item]];
    new_vals := new_vals || vals[change.item];
  end loop;
  insert into htkv_groups values (
    group_sequence, plan.latest_version, moment, group_token, cardinality(plan.changes), item_outcomes,
    new_versions, new_timestamps, new_expiries, new_keys, new_vals);
end $$;
`;

const COMMIT = `
-- Each transaction ends within the procedure, so a client that stalls or dies holds no lock.
create procedure htkv_commit(
  store text, token uuid, sent_at bigint, ${ITEMS},
  out moment bigint, out group_sequence bigint, out outcomes int[], out new_versions bigint[], out is_tidy_due boolean
) language plpgsql as $$
declare
  ${IS_STRICTER};
  setting text;
  applied record;
begin
  if is_stricter then ${NEXT_TRANSACTION}; end if;
  ${USE_SCHEMA};
  setting := set_config('synchronous_commit', 'off', true);
  applied := htkv_apply(token, sent_at, keys, flags, slots, vals, versions, timestamps, expiries, expected, ranges);
  moment := applied.moment;
  group_sequence := applied.group_sequence;
  outcomes := applied.item_outcomes;
  new_versions := applied.new_versions;
  -- One writer in each period is asked to remove old rows.
  is_tidy_due := moment / ${TIDY_PERIOD_MS} <> applied.previous_moment / ${TIDY_PERIOD_MS};
  ${NEXT_TRANSACTION};

  ${USE_SCHEMA};
  -- A retry writes again, because the first attempt may have stopped waiting for a synchronous replica.
  ${flush('group_sequence', 'update set sequence = excluded.sequence')}
  commit;

  if moment / ${NOTIFY_PERIOD_MS} = applied.previous_moment / ${NOTIFY_PERIOD_MS}
    and date_part('epoch', clock_timestamp()) * 1000 < moment + ${NOTIFY_PERIOD_MS} then return; end if;
  -- A listener that is paused fills the queue of the whole server.
  if pg_notification_queue_usage() < 0.5 then setting := pg_notify('${CHANNEL}', store || ' ' || group_sequence); end if;
  commit;
end $$;
`;

const AWAIT = `
-- Waits until a group is durable, also if its writer has died. Returns false if a crash or a failover has undone it.
create procedure htkv_await(store text, wanted bigint, out is_durable boolean) language plpgsql as $$
declare
  ${IS_STRICTER};
  setting text;
  written pg_lsn;
begin
  loop
    ${NEXT_TRANSACTION};
    ${USE_SCHEMA};
    is_durable := exists (select from htkv_groups where sequence = wanted);
    exit when not is_durable or pg_is_in_recovery() or (select max(sequence) from htkv_flushes) >= wanted;
    if htkv_may_write() then
      ${flush('wanted', 'nothing')}
      exit;
    end if;
    -- A role that may only read waits for the writer, and after a second for the log alone.
    written := coalesce(written, pg_current_wal_insert_lsn());
    exit when clock_timestamp() > statement_timestamp() + interval '1 second' and pg_current_wal_flush_lsn() >= written;
    perform pg_sleep(0.001);
  end loop;
  commit;
end $$;
`;

export const COMMIT_STEPS: string = writeSql('create', '') + applySql('create', '') + COMMIT + AWAIT;
