--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18
-- Dumped by pg_dump version 15.18

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: htkv; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA htkv;


--
-- Name: htkv_head; Type: TYPE; Schema: htkv; Owner: -
--

CREATE TYPE htkv.htkv_head AS (
	version bigint,
	gone_at bigint,
	is_deleted boolean,
	item integer
);


--
-- Name: htkv_apply(uuid, bigint, bytea[], integer[], integer[], bytea[], bigint[], bigint[], bigint[], bigint[], bytea[]); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_apply(group_token uuid, sent_at bigint, keys bytea[], flags integer[], slots integer[], vals bytea[], versions bigint[], timestamps bigint[], expiries bigint[], expected bigint[], ranges bytea[], OUT moment bigint, OUT previous_moment bigint, OUT group_sequence bigint, OUT item_outcomes integer[], OUT new_versions bigint[]) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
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
  is_done := pg_advisory_xact_lock('htkv_store'::regclass::oid::int, 0) is not null;
  select g.sequence, g.latest_version, g.committed_at, exists (select from htkv_groups where token = group_token) as is_repeated
    into newest from htkv_groups g order by g.sequence desc limit 1;
  moment := htkv_millis(clock_timestamp());

  if newest.is_repeated then
    select g.sequence, g.outcomes, g.versions into strict group_sequence, item_outcomes, new_versions
      from htkv_groups g where g.token = group_token;
    return;
  elsif moment > sent_at + 240000 then
    raise 'the commit has arrived too late' using errcode = 'HT001';
  end if;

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


--
-- Name: htkv_await(text, bigint); Type: PROCEDURE; Schema: htkv; Owner: -
--

CREATE PROCEDURE htkv.htkv_await(IN store text, IN wanted bigint, OUT is_durable boolean)
    LANGUAGE plpgsql
    AS $$
declare
  is_stricter boolean := current_setting('transaction_isolation') <> 'read committed';
  setting text;
  written pg_lsn;
begin
  loop
    if is_stricter then commit; set transaction isolation level read committed; else commit; end if;
    setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
    is_durable := exists (select from htkv_groups where sequence = wanted);
    exit when not is_durable or pg_is_in_recovery() or (select max(sequence) from htkv_flushes) >= wanted;
    if htkv_may_write() then
      if current_setting('synchronous_commit') = 'off' then setting := set_config('synchronous_commit', 'on', true); end if;
  setting := set_config('lock_timeout', '3s', true);
  -- Only a warning tells that the wait for a synchronous replica was cancelled.
  setting := set_config('client_min_messages', 'warning', true);
  insert into htkv_flushes values (wanted) on conflict (sequence) do nothing;
      exit;
    end if;
    -- A role that may only read waits for the writer, and after a second for the log alone.
    written := coalesce(written, pg_current_wal_insert_lsn());
    exit when clock_timestamp() > statement_timestamp() + interval '1 second' and pg_current_wal_flush_lsn() >= written;
    perform pg_sleep(0.001);
  end loop;
  commit;
end $$;


--
-- Name: htkv_changes(text, bigint[], bytea[], integer, integer); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_changes(store text, positions bigint[], bounds bytea[], groups_max integer, bytes_max integer) RETURNS TABLE(sequence bigint, key text, value text, version bigint, written_at bigint, expires_at bigint, flushed bigint, newest bigint, unknown bigint[])
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
#variable_conflict use_column
declare
  setting text;
  since bigint := positions[1];
  reached bigint;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  select (select max(sequence) from htkv_flushes), (select max(sequence) from htkv_groups), array(
      select wanted from unnest(positions) wanted
      where (select wanted >= sequence - change_count from htkv_groups where sequence >= wanted order by sequence limit 1) is not true)
    into flushed, newest, unknown;
  reached := since;
  if flushed > since and since <> all(unknown) then
    select max(sequence) into reached from (
      select sequence, sum(coalesce(pg_column_size(keys) + pg_column_size(vals), 0)) over (order by sequence rows unbounded preceding) - (coalesce(pg_column_size(keys) + pg_column_size(vals), 0)) as bytes_before
      from htkv_groups where sequence > since and sequence <= flushed order by sequence limit groups_max) page
    where bytes_before < bytes_max;
  end if;
  sequence := reached;
  return next;
  if reached = since then return; end if;
  return query select g.sequence - g.change_count + c.number, encode(c.key, 'base64'), encode(c.value, 'base64'),
      c.version, c.written_at, c.expires_at, null::bigint, null::bigint, null::bigint[]
    from (
      select * from htkv_groups where sequence > since and sequence <= reached
        and (select true from unnest(keys) k where width_bucket(k, bounds) % 2 = 1 limit 1)
      order by sequence) g,
      unnest(g.keys, g.vals, g.versions, g.timestamps, g.expiries) with ordinality c(key, value, version, written_at, expires_at, number)
    where width_bucket(c.key, bounds) % 2 = 1
    order by 1;
end $$;


--
-- Name: htkv_check(text, bytea[], integer[], integer[], bigint[], bytea[]); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_check(store text, keys bytea[], flags integer[], slots integer[], expected bigint[], ranges bytea[], OUT read_at bigint, OUT flushed bigint, OUT outcomes integer[]) RETURNS record
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
#variable_conflict use_column
declare
  setting text;
  moment bigint;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  moment := htkv_millis(statement_timestamp());
  read_at := moment;
  flushed := (select max(sequence) from htkv_flushes);
  outcomes := (htkv_plan(moment, flags, slots, null, null, null, expected, ranges, htkv_read_heads(keys, false), 0)).outcomes;
end $$;


--
-- Name: htkv_commit(text, uuid, bigint, bytea[], integer[], integer[], bytea[], bigint[], bigint[], bigint[], bigint[], bytea[]); Type: PROCEDURE; Schema: htkv; Owner: -
--

CREATE PROCEDURE htkv.htkv_commit(IN store text, IN token uuid, IN sent_at bigint, IN keys bytea[], IN flags integer[], IN slots integer[], IN vals bytea[], IN versions bigint[], IN timestamps bigint[], IN expiries bigint[], IN expected bigint[], IN ranges bytea[], OUT moment bigint, OUT group_sequence bigint, OUT outcomes integer[], OUT new_versions bigint[], OUT is_tidy_due boolean)
    LANGUAGE plpgsql
    AS $$
declare
  is_stricter boolean := current_setting('transaction_isolation') <> 'read committed';
  setting text;
  applied record;
begin
  if is_stricter then if is_stricter then commit; set transaction isolation level read committed; else commit; end if; end if;
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  setting := set_config('synchronous_commit', 'off', true);
  applied := htkv_apply(token, sent_at, keys, flags, slots, vals, versions, timestamps, expiries, expected, ranges);
  moment := applied.moment;
  group_sequence := applied.group_sequence;
  outcomes := applied.item_outcomes;
  new_versions := applied.new_versions;
  -- One writer in each period is asked to remove old rows.
  is_tidy_due := moment / 10000 <> applied.previous_moment / 10000;
  if is_stricter then commit; set transaction isolation level read committed; else commit; end if;

  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  -- A retry writes again, because the first attempt may have stopped waiting for a synchronous replica.
  if current_setting('synchronous_commit') = 'off' then setting := set_config('synchronous_commit', 'on', true); end if;
  setting := set_config('lock_timeout', '3s', true);
  -- Only a warning tells that the wait for a synchronous replica was cancelled.
  setting := set_config('client_min_messages', 'warning', true);
  insert into htkv_flushes values (group_sequence) on conflict (sequence) do update set sequence = excluded.sequence;
  commit;

  if moment / 5 = applied.previous_moment / 5
    and date_part('epoch', clock_timestamp()) * 1000 < moment + 5 then return; end if;
  -- A listener that is paused fills the queue of the whole server.
  if pg_notification_queue_usage() < 0.5 then setting := pg_notify('htkv', store || ' ' || group_sequence); end if;
  commit;
end $$;


--
-- Name: htkv_condition_holds(htkv.htkv_head, bigint, bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_condition_holds(head htkv.htkv_head, version bigint, moment bigint) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  select version is not distinct from case when htkv_is_present(head, moment) then head.version end
$$;


--
-- Name: htkv_count(text, bytea, bytea, bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_count(store text, lower_key bytea, upper_key bytea, most bigint) RETURNS TABLE(key_count bigint, unflushed bigint)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
#variable_conflict use_column
declare
  setting text;
  moment bigint;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  moment := htkv_millis(statement_timestamp());
  if (select max(sequence) from htkv_groups) > (select max(sequence) from htkv_flushes) then
    unflushed := (select max(g.sequence) from htkv_groups g, unnest(g.keys) changed(key)
      where g.sequence > (select max(sequence) from htkv_flushes) and (key >= lower_key and key < upper_key));
    if unflushed is not null then return next; end if;
    unflushed := null;
  end if;
  key_count := htkv_count_keys(lower_key, upper_key, most, moment);
  return next;
end $$;


--
-- Name: htkv_count_keys(bytea, bytea, bigint, bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_count_keys(lower_key bytea, upper_key bytea, most bigint, moment bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'on'
    SET enable_bitmapscan TO 'on'
    SET plan_cache_mode TO 'force_custom_plan'
    AS $$
begin
  return (select count(*) from (select from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) limit most) e);
end $$;


--
-- Name: htkv_decide(integer, bigint, bigint, bigint, htkv.htkv_head, boolean); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_decide(flags integer, version bigint, if_version bigint, written_at bigint, head htkv.htkv_head, is_present boolean) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$
  select case
    when if_version is not null and not (is_present and head.version = if_version) then 3
    when flags & case when is_present then 32 else 64 end <> 0 then 3
    when version <= head.version and written_at < head.gone_at + 300000 then 4
    when flags & 1 <> 0 then 0
    when version is null and head.is_deleted then 2
    else 1
  end
$$;


--
-- Name: htkv_expiry_of(bigint, boolean); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_expiry_of(gone_at bigint, is_deleted boolean) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$
  select case when not is_deleted then nullif(gone_at, 4611686018427387904) end
$$;


--
-- Name: htkv_get(text, bytea[], integer); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_get(store text, wanted bytea[], bytes_max integer) RETURNS TABLE(slot bigint, value text, version bigint, written_at bigint, expires_at bigint, unflushed bigint)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
#variable_conflict use_column
declare
  setting text;
  moment bigint;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  moment := htkv_millis(statement_timestamp());
  if (select max(sequence) from htkv_groups) > (select max(sequence) from htkv_flushes) then
    unflushed := (select max(g.sequence) from htkv_groups g, unnest(g.keys) changed(key)
      where g.sequence > (select max(sequence) from htkv_flushes) and (key = any(wanted)));
    if unflushed is not null then return next; end if;
    unflushed := null;
  end if;
  return query select slot, encode(value, 'base64'), version, written_at, expires_at, null::bigint
    from (
      select k.slot, e.*, sum(length(e.value)) over (order by k.slot rows unbounded preceding) - (length(e.value)) as bytes_before
      from unnest(wanted) with ordinality k(key, slot),
        lateral (select * from htkv_entries where key = k.key and htkv_is_live(expires_at, moment) limit 1) e) found
    where bytes_before < bytes_max;
end $$;


--
-- Name: htkv_head_after(integer, bigint, bigint, bigint, integer); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_head_after(flags integer, version bigint, written_at bigint, expiry bigint, item integer) RETURNS htkv.htkv_head
    LANGUAGE sql IMMUTABLE
    AS $$
  select (
    version,
    case
      when flags & 2 <> 0 then written_at
      when flags & 128 <> 0 then least(written_at + expiry, 9007199254740991)
      else coalesce(expiry, 4611686018427387904)
    end,
    flags & 2 <> 0,
    item)::htkv_head
$$;


--
-- Name: htkv_is_live(bigint, bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_is_live(expires_at bigint, moment bigint) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  select expires_at is null or moment < expires_at
$$;


--
-- Name: htkv_is_present(htkv.htkv_head, bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_is_present(head htkv.htkv_head, moment bigint) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  select not head.is_deleted and moment < head.gone_at
$$;


--
-- Name: htkv_keys(text, bytea, bytea, boolean, bigint, bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_keys(store text, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, skipped bigint) RETURNS TABLE(key text, version bigint, expires_at bigint, unflushed bigint)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
#variable_conflict use_column
declare
  setting text;
  moment bigint;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  moment := htkv_millis(statement_timestamp());
  if (select max(sequence) from htkv_groups) > (select max(sequence) from htkv_flushes) then
    unflushed := (select max(g.sequence) from htkv_groups g, unnest(g.keys) changed(key)
      where g.sequence > (select max(sequence) from htkv_flushes) and (key >= lower_key and key < upper_key));
    if unflushed is not null then return next; end if;
    unflushed := null;
  end if;
  if is_reverse then
    return query
      select encode(key, 'base64'), version, expires_at, null::bigint from (select * from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) order by key desc offset skipped limit most) e;
  else
    return query
      select encode(key, 'base64'), version, expires_at, null::bigint from (select * from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) order by key asc offset skipped limit most) e;
  end if;
end $$;


--
-- Name: htkv_links(text, bytea, bytea, boolean, bigint, integer, bytea, bytea); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_links(store text, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, bytes_max integer, prefix bytea, other_key bytea) RETURNS TABLE(key text, value text, version bigint, written_at bigint, expires_at bigint, target_value text, target_version bigint, target_written_at bigint, target_expires_at bigint, unflushed bigint)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
#variable_conflict use_column
declare
  setting text;
  moment bigint;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  moment := htkv_millis(statement_timestamp());
  if is_reverse then
    if (select max(sequence) from htkv_groups) > (select max(sequence) from htkv_flushes) then
    unflushed := (select max(g.sequence) from htkv_groups g, unnest(g.keys) changed(key)
      where g.sequence > (select max(sequence) from htkv_flushes) and (key >= lower_key and key < upper_key or key = other_key or key in (select prefix || value from (select * from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) order by key desc limit most) l)));
    if unflushed is not null then return next; end if;
    unflushed := null;
  end if;
  else
    if (select max(sequence) from htkv_groups) > (select max(sequence) from htkv_flushes) then
    unflushed := (select max(g.sequence) from htkv_groups g, unnest(g.keys) changed(key)
      where g.sequence > (select max(sequence) from htkv_flushes) and (key >= lower_key and key < upper_key or key = other_key or key in (select prefix || value from (select * from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) order by key asc limit most) l)));
    if unflushed is not null then return next; end if;
    unflushed := null;
  end if;
  end if;
  value := (select encode(value, 'base64') from htkv_entries where key = other_key and htkv_is_live(expires_at, moment));
  return next;
  if is_reverse then
    return query
      select encode(l.key, 'base64'), encode(l.value, 'base64'), l.version, l.written_at, l.expires_at,
        case when sum(length(t.value)) over () <= bytes_max then encode(t.value, 'base64') end,
        t.version, t.written_at, t.expires_at, null::bigint
      from (select * from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) order by key desc limit most) l
        left join lateral (select * from htkv_entries where key = prefix || l.value and htkv_is_live(expires_at, moment) limit 1) t on true;
  else
    return query
      select encode(l.key, 'base64'), encode(l.value, 'base64'), l.version, l.written_at, l.expires_at,
        case when sum(length(t.value)) over () <= bytes_max then encode(t.value, 'base64') end,
        t.version, t.written_at, t.expires_at, null::bigint
      from (select * from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) order by key asc limit most) l
        left join lateral (select * from htkv_entries where key = prefix || l.value and htkv_is_live(expires_at, moment) limit 1) t on true;
  end if;
end $$;


--
-- Name: htkv_may_write(); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_may_write() RETURNS boolean
    LANGUAGE sql STABLE
    AS $$
  select current_setting('transaction_read_only') = 'off' and has_table_privilege('htkv_flushes', 'insert')
$$;


--
-- Name: htkv_millis(timestamp with time zone); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_millis(instant timestamp with time zone) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$
  select floor(date_part('epoch', instant) * 1000)::bigint
$$;


--
-- Name: htkv_page(text, bytea, bytea, boolean, bigint, integer); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_page(store text, lower_key bytea, upper_key bytea, is_reverse boolean, most bigint, bytes_max integer) RETURNS TABLE(key text, value text, version bigint, written_at bigint, expires_at bigint, unflushed bigint)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
#variable_conflict use_column
declare
  setting text;
  moment bigint;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  moment := htkv_millis(statement_timestamp());
  if (select max(sequence) from htkv_groups) > (select max(sequence) from htkv_flushes) then
    unflushed := (select max(g.sequence) from htkv_groups g, unnest(g.keys) changed(key)
      where g.sequence > (select max(sequence) from htkv_flushes) and (key >= lower_key and key < upper_key));
    if unflushed is not null then return next; end if;
    unflushed := null;
  end if;
  if is_reverse then
    return query
      select encode(key, 'base64'), encode(value, 'base64'), version, written_at, expires_at, null::bigint
      from (select *, sum(length(value)) over (order by key desc rows unbounded preceding) - (length(value)) as bytes_before from (select * from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) order by key desc limit most) e) page
      where bytes_before < bytes_max;
  else
    return query
      select encode(key, 'base64'), encode(value, 'base64'), version, written_at, expires_at, null::bigint
      from (select *, sum(length(value)) over (order by key asc rows unbounded preceding) - (length(value)) as bytes_before from (select * from htkv_entries where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment) order by key asc limit most) e) page
      where bytes_before < bytes_max;
  end if;
end $$;


--
-- Name: htkv_plan(bigint, integer[], integer[], bigint[], bigint[], bigint[], bigint[], bytea[], htkv.htkv_head[], bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_plan(moment bigint, flags integer[], slots integer[], versions bigint[], timestamps bigint[], expiries bigint[], expected bigint[], ranges bytea[], INOUT heads htkv.htkv_head[], INOUT latest_version bigint, OUT outcomes integer[], OUT changes htkv.htkv_head[]) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
declare
  flag int;
  slot int;
  head htkv_head;
  written_at bigint;
  is_present boolean;
  outcome int;
  new_version bigint;
  -- The state of the current commit. Its changes are those after change_start, and replaced has the heads before them.
  conditions_hold boolean := true;
  has_rejection boolean := false;
  change_start int := 0;
  change_count int := 0;
  version_at_start bigint := latest_version;
  replaced htkv_head[];
begin
  for item in 1..cardinality(flags) loop
    flag := flags[item];
    slot := slots[item];
    outcome := 0;
    if flag & 3 <> 0 then
      head := heads[slot];
      written_at := coalesce(timestamps[item], moment);
      is_present := htkv_is_present(head, written_at);
      outcome := case
        when conditions_hold then htkv_decide(flag, versions[item], expected[item], written_at, head, is_present)
        else 3 end;
      if outcome in (0, 1) then
        new_version := coalesce(versions[item], greatest(latest_version, moment * 1000) + 1);
        latest_version := greatest(latest_version, new_version);
        change_count := change_count + 1;
        replaced[change_count] := head;
        head := htkv_head_after(flag, new_version, written_at, expiries[item], item);
        heads[slot] := head;
        changes[change_count] := head;
      elsif outcome <> 2 then
        has_rejection := true;
      end if;
      if is_present then outcome := outcome + 8; end if;
    elsif flag & 16 <> 0 then
      if not conditions_hold or (has_rejection and flag & 256 <> 0) then
        outcome := 3;
        for change in reverse change_count..change_start + 1 loop
          heads[slots[(changes[change]).item]] := replaced[change];
        end loop;
        change_count := change_start;
        latest_version := version_at_start;
      end if;
      conditions_hold := true;
      has_rejection := false;
      change_start := change_count;
      version_at_start := latest_version;
    elsif flag & 4 <> 0 then
      head := heads[slot];
      conditions_hold := conditions_hold and htkv_condition_holds(head, expected[item], moment);
    elsif conditions_hold then
      conditions_hold := htkv_range_holds(ranges[slot], ranges[slot + 1], expected[item], ranges[slot + 2], moment);
    end if;
    outcomes[item] := outcome;
  end loop;
  changes := coalesce(changes[1:change_count], '{}');
end $$;


--
-- Name: htkv_range_holds(bytea, bytea, bigint, bytea, bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_range_holds(lower_key bytea, upper_key bytea, key_count bigint, digest bytea, moment bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
begin
  return digest = (
    select sha256(coalesce(string_agg(int8send(e.version) || int4send(length(e.key)) || e.key, ''), ''))
    from (
      select version, key from htkv_entries
      where key >= lower_key and key < upper_key and htkv_is_live(expires_at, moment)
      order by key limit key_count + 1) e);
end $$;


--
-- Name: htkv_read_heads(bytea[], boolean); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_read_heads(keys bytea[], needs_tombstones boolean) RETURNS htkv.htkv_head[]
    LANGUAGE plpgsql STABLE
    AS $$
declare
  heads htkv_head[] := array(
    select coalesce(
      (select (e.version, coalesce(e.expires_at, 4611686018427387904), false, null)::htkv_head from htkv_entries e where e.key = k.key),
      (0, 0, true, null)::htkv_head)
    from unnest(keys) k(key));
begin
  if not needs_tombstones then return heads; end if;
  return array(
    select coalesce(
      (select (t.version, t.removed_at, true, null)::htkv_head from htkv_tombstones t
        where (heads[slot]).is_deleted and t.key = keys[slot] order by t.sequence desc limit 1),
      heads[slot])
    from generate_subscripts(keys, 1) slot);
end $$;


--
-- Name: htkv_remove_expired(bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_remove_expired(since bigint) RETURNS bigint
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
declare
  until bigint := htkv_millis(statement_timestamp()) - 300000;
  reached bigint;
begin
  with removed as (
    delete from htkv_entries where ctid = any(array(
      select ctid from htkv_entries where expires_at between since and until
      order by expires_at limit 1000 for update skip locked))
    returning expires_at)
  select case when count(*) = 1000 then max(expires_at) end into reached from removed;
  return reached;
end $$;


--
-- Name: htkv_remove_history(); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_remove_history() RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
declare
  moment bigint := htkv_millis(statement_timestamp());
  kept_ms bigint := (select greatest(history_ms, 300000) from htkv_store);
  first_kept bigint;
  removed bigint;
  has_more boolean;
begin
  -- A group from the far future, before the clock was corrected, must not keep all that follow it.
  select max(sequence) filter (where abs(moment - committed_at) > kept_ms) into first_kept
    from (select sequence, committed_at from htkv_groups order by sequence limit 20001) oldest;
  delete from htkv_groups where sequence < least(first_kept, (select max(sequence) from htkv_flushes)) and first_kept is not null;
  get diagnostics removed = row_count;
  has_more := removed = 20000;

  delete from htkv_flushes where ctid = any(array(
    select ctid from htkv_flushes where sequence < (select max(sequence) from htkv_flushes) order by sequence limit 100000));
  get diagnostics removed = row_count;
  has_more := has_more or removed = 100000;

  delete from htkv_tombstones where ctid = any(array(
    select ctid from htkv_tombstones where removed_at <= moment - 300000 order by removed_at limit 100000));
  get diagnostics removed = row_count;
  return has_more or removed = 100000;
end $$;


--
-- Name: htkv_settle(text); Type: PROCEDURE; Schema: htkv; Owner: -
--

CREATE PROCEDURE htkv.htkv_settle(IN store text, OUT moment bigint, OUT newest bigint)
    LANGUAGE plpgsql
    AS $$
declare
  setting text;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  setting := set_config('lock_timeout', '3s', true);
  setting := pg_advisory_xact_lock_shared('htkv_store'::regclass::oid::int, 0);
  moment := htkv_millis(clock_timestamp());
  commit;
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  newest := (select max(sequence) from htkv_groups);
end $$;


--
-- Name: htkv_stats(text, bigint); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_stats(store text, counted_max bigint, OUT key_count bigint, OUT bytes bigint, OUT latest_version bigint, OUT flushed bigint, OUT store_id uuid, OUT is_writable boolean) RETURNS record
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET lock_timeout TO '3s'
    AS $$
#variable_conflict use_column
declare
  setting text;
  moment bigint;
begin
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  moment := htkv_millis(statement_timestamp());
  key_count := htkv_count_keys(decode('00', 'hex'), decode('01', 'hex'), counted_max, moment);
  if key_count = counted_max then
    key_count := (select greatest(counted_max, reltuples, pg_stat_get_live_tuples(oid)) from pg_class where oid = 'htkv_entries'::regclass);
  end if;
  bytes := (select sum(pg_total_relation_size(each))
    from unnest('{htkv_entries,htkv_tombstones,htkv_groups,htkv_flushes}'::regclass[]) each);
  latest_version := (select latest_version from htkv_groups order by sequence desc limit 1);
  flushed := (select max(sequence) from htkv_flushes);
  store_id := (select id from htkv_store);
  is_writable := htkv_may_write();
end $$;


--
-- Name: htkv_tidy(text); Type: PROCEDURE; Schema: htkv; Owner: -
--

CREATE PROCEDURE htkv.htkv_tidy(IN store text, OUT has_more boolean)
    LANGUAGE plpgsql
    AS $$
declare
  is_stricter boolean := current_setting('transaction_isolation') <> 'read committed';
  setting text;
  since bigint := 0;
begin
  if is_stricter then if is_stricter then commit; set transaction isolation level read committed; else commit; end if; end if;
  setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
  has_more := false;
  if not pg_try_advisory_xact_lock('htkv_store'::regclass::oid::int, 1) then return; end if;
  setting := set_config('synchronous_commit', 'off', true);
  has_more := htkv_remove_history();
  for step in 1..100 loop
    if is_stricter then commit; set transaction isolation level read committed; else commit; end if;
    setting := set_config('search_path', quote_ident(store) || ', pg_temp', true);
    setting := set_config('synchronous_commit', 'off', true);
    since := htkv_remove_expired(since);
    exit when since is null;
  end loop;
  commit;
  has_more := has_more or since is not null;
end $$;


--
-- Name: htkv_write_entries(htkv.htkv_head[], bytea[], bytea[], bigint[], bigint, bigint, integer[]); Type: FUNCTION; Schema: htkv; Owner: -
--

CREATE FUNCTION htkv.htkv_write_entries(heads htkv.htkv_head[], keys bytea[], vals bytea[], timestamps bigint[], moment bigint, group_sequence bigint, flags integer[]) RETURNS boolean
    LANGUAGE plpgsql
    AS $$
declare
  all_flags int := 0;
  flag int;
begin
  foreach flag in array flags loop all_flags := all_flags | flag; end loop;
  if all_flags & 1 <> 0 then
    insert into htkv_entries (version, written_at, expires_at, key, value)
      select h.version, coalesce(timestamps[h.item], moment), htkv_expiry_of(h.gone_at, false), keys[h.slot], vals[h.item]
      from unnest(heads) with ordinality h(version, gone_at, is_deleted, item, slot)
      where h.item is not null and not h.is_deleted
      on conflict (key) do update set
        version = excluded.version, written_at = excluded.written_at, expires_at = excluded.expires_at, value = excluded.value;
  end if;
  if all_flags & 2 <> 0 then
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


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: htkv_entries; Type: TABLE; Schema: htkv; Owner: -
--

CREATE TABLE htkv.htkv_entries (
    version bigint NOT NULL,
    written_at bigint NOT NULL,
    expires_at bigint,
    key bytea NOT NULL,
    value bytea NOT NULL
)
WITH (fillfactor='85', autovacuum_vacuum_scale_factor='0.02');
ALTER TABLE ONLY htkv.htkv_entries ALTER COLUMN value SET STORAGE EXTERNAL;


--
-- Name: htkv_flushes; Type: TABLE; Schema: htkv; Owner: -
--

CREATE TABLE htkv.htkv_flushes (
    sequence bigint NOT NULL
);


--
-- Name: htkv_groups; Type: TABLE; Schema: htkv; Owner: -
--

CREATE TABLE htkv.htkv_groups (
    sequence bigint NOT NULL,
    latest_version bigint NOT NULL,
    committed_at bigint NOT NULL,
    token uuid NOT NULL,
    change_count integer NOT NULL,
    outcomes integer[] NOT NULL,
    versions bigint[],
    timestamps bigint[],
    expiries bigint[],
    keys bytea[],
    vals bytea[]
)
WITH (toast_tuple_target='8160', autovacuum_vacuum_scale_factor='0.1', toast.autovacuum_vacuum_scale_factor='0.1');
ALTER TABLE ONLY htkv.htkv_groups ALTER COLUMN outcomes SET STORAGE EXTERNAL;
ALTER TABLE ONLY htkv.htkv_groups ALTER COLUMN versions SET STORAGE EXTERNAL;
ALTER TABLE ONLY htkv.htkv_groups ALTER COLUMN timestamps SET STORAGE EXTERNAL;
ALTER TABLE ONLY htkv.htkv_groups ALTER COLUMN expiries SET STORAGE EXTERNAL;
ALTER TABLE ONLY htkv.htkv_groups ALTER COLUMN keys SET STORAGE EXTERNAL;
ALTER TABLE ONLY htkv.htkv_groups ALTER COLUMN vals SET STORAGE EXTERNAL;


--
-- Name: htkv_store; Type: TABLE; Schema: htkv; Owner: -
--

CREATE TABLE htkv.htkv_store (
    id uuid NOT NULL,
    format integer NOT NULL,
    oldest_format integer NOT NULL,
    history_ms bigint NOT NULL
);


--
-- Name: htkv_tombstones; Type: TABLE; Schema: htkv; Owner: -
--

CREATE TABLE htkv.htkv_tombstones (
    sequence bigint NOT NULL,
    version bigint NOT NULL,
    removed_at bigint NOT NULL,
    key bytea NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.1');


--
-- Data for Name: htkv_entries; Type: TABLE DATA; Schema: htkv; Owner: -
--

INSERT INTO htkv.htkv_entries VALUES (1799523042469001, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f104007ffffffffffff', '\x0100000000fcf4');
INSERT INTO htkv.htkv_entries VALUES (1799523042469002, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f10bff0000000000000', '\x0100000000fc00');
INSERT INTO htkv.htkv_entries VALUES (1799523042469003, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f2089010000000000000000', '\x0100000000fc6c6120626967696e74206b6579');
INSERT INTO htkv.htkv_entries VALUES (1799523042469004, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f30c194997000000000', '\x0100000000fc6a612064617465206b6579');
INSERT INTO htkv.htkv_entries VALUES (1799523042469005, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4000', '\x0100000000fc6d74686520656d707479206b6579');
INSERT INTO htkv.htkv_entries VALUES (1799523042469006, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f403100', '\x0100000000fcf6');
INSERT INTO htkv.htkv_entries VALUES (1799523042469007, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f40627974657300', '\x0100000000fc4300ff5a');
INSERT INTO htkv.htkv_entries VALUES (1799523042469008, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f406c6f6e6700', '\x0100000000fc79177061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e67207465787420');
INSERT INTO htkv.htkv_entries VALUES (1799523042469009, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f406e657374656400', '\x0100000000fca5626174c1fb3ff3be76c8b43958656c696e657381a263736b7566c3bcf09f988065636f756e740266616273656e74f765666c61677382f5f465656d707479a0');
INSERT INTO htkv.htkv_entries VALUES (1799523042469010, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f406e756d6265727300', '\x0100000000fc88fb0000000000000000fb8000000000000000fb3ff8000000000000fb4340000000000000fb7ff8000000000000fbfff0000000000000c3493fffffffffffffffff1b0000000000000005');
INSERT INTO htkv.htkv_entries VALUES (1799523042469011, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4073657373696f6e0010c01c000000000000', '\x0100000000fc60');
INSERT INTO htkv.htkv_entries VALUES (1799523042469012, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4073657373696f6e00406100', '\x0100000000fcd90103a201d90102816161616280');
INSERT INTO htkv.htkv_entries VALUES (1799523042469013, 1799523042469, NULL, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4073657373696f6e00406200', '\x0100000000fcda68746b76a16820efbbbf6e616d65782120efbbbf737461727473207769746820612062797465206f72646572206d61726b');
INSERT INTO htkv.htkv_entries VALUES (1799523042478001, 1799523042478, 7258118400000, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f407a6f6e65004062756666657200', '\x0100000000fcda68746b62430102ff');
INSERT INTO htkv.htkv_entries VALUES (1799523042483001, 1799523042483, NULL, '\x007261772f6279746573', '\x6e6f74206120706c61696e2076616c7565');
INSERT INTO htkv.htkv_entries VALUES (1799523042489001, 1799523042489, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f636174616c6f67', '\x7b226c6173744964223a312c22696e6465786573223a5b7b226e616d65223a22656d61696c222c226964223a312c22756e69717565223a747275652c2276657273696f6e223a302c226973436f6d706c657465223a747275657d5d2c226f62736f6c657465223a5b5d7d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495001, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f108000000000000000', '\x0100000000fca26269640065656d61696c6d30406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495002, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10bff0000000000000', '\x0100000000fca26269640165656d61696c6d31406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495003, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c000000000000000', '\x0100000000fca26269640265656d61696c6d32406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495004, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c008000000000000', '\x0100000000fca26269640365656d61696c6d33406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495005, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c010000000000000', '\x0100000000fca26269640465656d61696c6d34406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495006, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c014000000000000', '\x0100000000fca26269640565656d61696c6d35406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495007, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c018000000000000', '\x0100000000fca26269640665656d61696c6d36406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495008, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c01c000000000000', '\x0100000000fca26269640765656d61696c6d37406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495009, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c020000000000000', '\x0100000000fca26269640865656d61696c6d38406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495010, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c022000000000000', '\x0100000000fca26269640965656d61696c6d39406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495011, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c024000000000000', '\x0100000000fca26269640a65656d61696c6e3130406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495012, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f642f10c026000000000000', '\x0100000000fca26269640b65656d61696c6e3131406578616d706c652e636f6d');
INSERT INTO htkv.htkv_entries VALUES (1799523042495013, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4030406578616d706c652e636f6d0000', '\x108000000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495014, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4031406578616d706c652e636f6d0000', '\x10bff0000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495015, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4032406578616d706c652e636f6d0000', '\x10c000000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495016, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4033406578616d706c652e636f6d0000', '\x10c008000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495017, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4034406578616d706c652e636f6d0000', '\x10c010000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495018, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4035406578616d706c652e636f6d0000', '\x10c014000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495019, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4036406578616d706c652e636f6d0000', '\x10c018000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495020, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4037406578616d706c652e636f6d0000', '\x10c01c000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495021, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4038406578616d706c652e636f6d0000', '\x10c020000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495022, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f4039406578616d706c652e636f6d0000', '\x10c022000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495023, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f403130406578616d706c652e636f6d0000', '\x10c024000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042495024, 1799523042495, NULL, '\x00636f6c6c656374696f6e732f75736572732f64232f312f403131406578616d706c652e636f6d0000', '\x10c026000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042498001, 1799523042498, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f636174616c6f67', '\x7b226c6173744964223a312c22696e6465786573223a5b7b226e616d65223a22656d61696c222c226964223a312c22756e69717565223a747275652c2276657273696f6e223a302c226973436f6d706c657465223a747275657d5d2c226f62736f6c657465223a5b5d7d');
INSERT INTO htkv.htkv_entries VALUES (1799523042502001, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f108000000000000000', '\x020101654b8a65dd7f4f1b75273dd9b3ab303f86bd1cb6ce265d55163e1933b9a5628a62ef91d296c763a33f4c5ea78fb43818063e3e3ae5c0254b969d0134b06e97c42eefcdab3dd084bc740539461c3988d4e5bc42d6ebc609e0b46fe63e629ccfa4e89a6939a6f02083d524a1d7b9ad6ab3674ee1eb466c46cb5ff9d769a4382d30e80e6a509767c740bb8adc160ef9e3c01636f7a89629049aaa5b5ee4a0127b627cf992d3c2be');
INSERT INTO htkv.htkv_entries VALUES (1799523042502002, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10bff0000000000000', '\x020101654b8a65dd7f4f1b8a707561ff130f1b95d6ecea0b21b7aefbc0d3acf9ac99b06e32a72273bea9b43ef799ee5300bf56ed9145d1473dd13dfbc75bbee00c73b49c5471acedaa2756e48570b1f09a8e52ac5e4ed99c0ea7967b578db0dba41d8d12df6413505987e4797329cfad09078d0d08b0976a705c7e9d76a216b00a99f77f486a79def44764f90785b2c8618669f32443b7209be0484cd1d76285c15a698a6bc35ba360');
INSERT INTO htkv.htkv_entries VALUES (1799523042502003, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c000000000000000', '\x020101654b8a65dd7f4f1b63f2aa3fcd438bd34b7622dbefca4db609f24bd02378317c7a1ee8f8db6c8f11ca9658859550749a6d5b119b052f70c634251ae6a4c788a9f0832094d7485b20ec4fa775daf52da78069296543b9ea273185efea9b2c8a790e1a034d944f561fad1a0924b21f89d606e2177e65f17205e150aa55a4665d96db0ffa6cd2dbfcbef7bd9f93683d2d37b8a7214217d33e3ded191fdf3c8cb1d46d06bfacfce2');
INSERT INTO htkv.htkv_entries VALUES (1799523042502004, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c008000000000000', '\x020101654b8a65dd7f4f1b97f618573c9db1370a2a278971f5845319644eed7affb757789fe1b6a0bf146bc322a469ad84392a97ea683699b492a6da432969c9ef3dc640db28d08ff161bbd39bb91a6ff9a3c2ff3e9e91570cb654e696556e0fed8951c0d01ae470524cafa498e44e611346e964c4b3b25dfc936199c7f6d568aad9c6dc9941a0376549d00988b1635fc050c4bddfa71766f81ddcabf4c0762f8d4a5f68766f9b399c');
INSERT INTO htkv.htkv_entries VALUES (1799523042502005, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c010000000000000', '\x020101654b8a65dd7f4f1b6736ba55088a6ea140c72aa479004f15ad251618463dc172e464814e06d20220d28f8c559e9b1e871d42cb5392c59340d289b3a4547d923561cd6e6657431b09ffce75e97556cfd68f311bcb41bb69e7dce1fbd790d631664bfbf33886890d9b6b34f773f03695acfebe332ddfb5b4c7e88f1936fa9471331a0b83392f4da5bda4d000994340863f4ee6e15ec534f1089ad4c914f411025785529aea7678');
INSERT INTO htkv.htkv_entries VALUES (1799523042502006, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c014000000000000', '\x020101654b8a65dd7f4f1bd494d9036c3b7ed3e1434a3d1b3a14b12d2f9a09fc0152d8adb929bf9e23e028cc7668ef0fa82a09ce76c784a6657068c436c5f645d35e48c37a79ff628c498b4318673ccbf4e999ceeb135559e2be7142f00a3b3cc6a09bbe2d749ebe365395c2eb0f568aaee988b59807c4dbb40d4ce509b2c5387820942b6fe7f6af5d3dc04c43863a158d6d8bdc71eb8b2b743ee6cbeec02dbc11b28a5762ba52c692');
INSERT INTO htkv.htkv_entries VALUES (1799523042502007, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c018000000000000', '\x020101654b8a65dd7f4f1b1413e39f5cfff7f9cb3e2a3cb60a40bfd3151e208ac14506e4a7dc586015e641263bceddfcc5511aaea9e893371326bc79b783291a507ffed927715c6bce9a6fbf04c83edb6c62759be517cb35634fe2dd9336d3c8c1abac89e4dfcec5a3ac5db86cbcb7d2413a916653ebe1020ed1e6c814fb2d4ecbaa97b69a3320d57b7445048997a42aa623b097e00e650a435316902dc52c9dafa1fd9356b0d5eb5a');
INSERT INTO htkv.htkv_entries VALUES (1799523042502008, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c01c000000000000', '\x020101654b8a65dd7f4f1b7d80a10f3c7e857421977c0c4109a73989413b3938ec183eb4997d082c43db57f429d633e77cbbe27998d4c0c1b8420c543ffb8c2c5d8b61121c2a4256feaa273e474681e05fc7037940a86370e17a3723a0c1ce16bc8b891c54b184f18974b0571d84e2929b493f6adf709823dac9f65153f30d93d4e4768fa9c0d19a81597c2f62e4b3e329766ff15b4e3a25d4fbb443909e076d493e7182abbe2ddf0c');
INSERT INTO htkv.htkv_entries VALUES (1799523042502009, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c020000000000000', '\x020101654b8a65dd7f4f1ba7350a1744d558e9507097aa7218ccf415693fd6708bdbe62a7b9f9308458bdd884b62eedd21fe3f8141d976cecce2068d1922ca99a5f6e63fe48a2854c92909122d88861c745658560aaac95a83c0ebdfa07ede1cef42b74c64220a16810037b5e34d16eaec78805ee3ceedf45bc5ef4da786dfab5df3419dbb8bf293ab86516bdc08697819c1b257bc1a1374a55b2fa19b2dae038b7cac6b4e747907c9');
INSERT INTO htkv.htkv_entries VALUES (1799523042502010, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c022000000000000', '\x020101654b8a65dd7f4f1b41ecfc75fd7a688c78904a8fafba3f20d87a5bfea04a4f84f941d4f5aca512c0e5323704264c0932bc1551a59f789b78c0e411da1ce982564b969f1785489e40990438dc00f20943f45a42991bb6fc826918ae4bf3e2e8bc889aac604a80140a9a80ee46dc5955beb3ff336d3f5d84b0657b3ba962fa14e64ee11e0ce5887e8ee1ac5cfd10b1aedfd723b745f1860c16edf67ddeb02b9f6f1689fe6b04ae');
INSERT INTO htkv.htkv_entries VALUES (1799523042502011, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c024000000000000', '\x020101654b8a65dd7f4f1bf2974d4a771d8539d2f70c615f6579b1de30314140cf94d18f0db100540f9176f3a6d463d7d62e44607909a7ed3a6e6979d708999bb4f9b70b097b400c190ae5c0bab88459d13ec33516115708aa9f220431ee9adf126588265010c3782295b4c5d01828f13ca178626625934b718930ca8396c7325b09c9eb94f72ee86172ed5b14911eb4b8833d94f916050098a7fd6b32eebd18a843f78fc05862e352a7');
INSERT INTO htkv.htkv_entries VALUES (1799523042502012, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f642f10c026000000000000', '\x020101654b8a65dd7f4f1bee7ce842fa889dde4b56dc00ac46acdb0b02dc241a6732dd441581d88eb0c97a1f9e207ae3bde88c1336a94d3e0802acb3ca353dbaa6c0aa68c449911c31ba09662c86c1c80d69de70f0986cbeb7ea8308af392c75b2e2bfb232ba807a74f6b461900e3e6a37470a716ecacde1c8104aa10cfa3e1c785cf94f9303a7d7cc1003b7abc3d27e309310f305e876d36b05394937f87c8580d4a9f6d79c9d672b73');
INSERT INTO htkv.htkv_entries VALUES (1799523042502013, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4030406578616d706c652e636f6d0000', '\x108000000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502014, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4031406578616d706c652e636f6d0000', '\x10bff0000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502015, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4032406578616d706c652e636f6d0000', '\x10c000000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502016, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4033406578616d706c652e636f6d0000', '\x10c008000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502017, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4034406578616d706c652e636f6d0000', '\x10c010000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502018, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4035406578616d706c652e636f6d0000', '\x10c014000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502019, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4036406578616d706c652e636f6d0000', '\x10c018000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502020, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4037406578616d706c652e636f6d0000', '\x10c01c000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502021, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4038406578616d706c652e636f6d0000', '\x10c020000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502022, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4039406578616d706c652e636f6d0000', '\x10c022000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502023, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f403130406578616d706c652e636f6d0000', '\x10c024000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042502024, 1799523042502, NULL, '\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f403131406578616d706c652e636f6d0000', '\x10c026000000000000');
INSERT INTO htkv.htkv_entries VALUES (1799523042504001, 1799523042504, NULL, '\x007175657565732f7265706f7274732f646174612f796561726c79', '\x7b2263726f6e223a223330203220312031202a222c2274696d655a6f6e65223a224575726f70652f4265726c696e227d0a2273616c657322');
INSERT INTO htkv.htkv_entries VALUES (1799523042504002, 1799523042504, NULL, '\x007175657565732f7265706f7274732f70656e64696e672f74696d65642f66343662376637323239633034366237663732323963306530386531636534392f302f302f796561726c79', '\x');
INSERT INTO htkv.htkv_entries VALUES (1799523042504003, 1799523042504, NULL, '\x007175657565732f7265706f7274732f6964732f362f796561726c792f6634366237663732323963303436623766373232396330653038653163653439', '\x');
INSERT INTO htkv.htkv_entries VALUES (1799523042504004, 1799523042504, NULL, '\x007175657565732f7265706f7274732f636f756e74732f3031386363323532306131393030303036356439616339653235373762653264', '\x312030');


--
-- Data for Name: htkv_flushes; Type: TABLE DATA; Schema: htkv; Owner: -
--

INSERT INTO htkv.htkv_flushes VALUES (1799523042469013);
INSERT INTO htkv.htkv_flushes VALUES (1799523042478001);
INSERT INTO htkv.htkv_flushes VALUES (1799523042481001);
INSERT INTO htkv.htkv_flushes VALUES (1799523042481003);
INSERT INTO htkv.htkv_flushes VALUES (1799523042483001);
INSERT INTO htkv.htkv_flushes VALUES (1799523042489001);
INSERT INTO htkv.htkv_flushes VALUES (1799523042495024);
INSERT INTO htkv.htkv_flushes VALUES (1799523042498001);
INSERT INTO htkv.htkv_flushes VALUES (1799523042502024);
INSERT INTO htkv.htkv_flushes VALUES (1799523042504004);
INSERT INTO htkv.htkv_flushes VALUES (1799523042506001);
INSERT INTO htkv.htkv_flushes VALUES (1799523042508001);


--
-- Data for Name: htkv_groups; Type: TABLE DATA; Schema: htkv; Owner: -
--

INSERT INTO htkv.htkv_groups VALUES (0, 0, 0, '00000000-0000-0000-0000-000000000000', 0, '{}', NULL, NULL, NULL, NULL, NULL);
INSERT INTO htkv.htkv_groups VALUES (1799523042469013, 1799523042469013, 1799523042469, '88ffecb9-51d1-382a-3932-000000000001', 13, '{0,0,0,0,0,0,0,0,0,0,0,0,0,0}', '{1799523042469001,1799523042469002,1799523042469003,1799523042469004,1799523042469005,1799523042469006,1799523042469007,1799523042469008,1799523042469009,1799523042469010,1799523042469011,1799523042469012,1799523042469013}', '{1799523042469,1799523042469,1799523042469,1799523042469,1799523042469,1799523042469,1799523042469,1799523042469,1799523042469,1799523042469,1799523042469,1799523042469,1799523042469}', '{NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}', '{"\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f104007ffffffffffff","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f10bff0000000000000","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f2089010000000000000000","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f30c194997000000000","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4000","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f403100","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f40627974657300","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f406c6f6e6700","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f406e657374656400","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f406e756d6265727300","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4073657373696f6e0010c01c000000000000","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4073657373696f6e00406100","\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4073657373696f6e00406200"}', '{"\\x0100000000fcf4","\\x0100000000fc00","\\x0100000000fc6c6120626967696e74206b6579","\\x0100000000fc6a612064617465206b6579","\\x0100000000fc6d74686520656d707479206b6579","\\x0100000000fcf6","\\x0100000000fc4300ff5a","\\x0100000000fc79177061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e6720746578742061206c6f6e67207465787420","\\x0100000000fca5626174c1fb3ff3be76c8b43958656c696e657381a263736b7566c3bcf09f988065636f756e740266616273656e74f765666c61677382f5f465656d707479a0","\\x0100000000fc88fb0000000000000000fb8000000000000000fb3ff8000000000000fb4340000000000000fb7ff8000000000000fbfff0000000000000c3493fffffffffffffffff1b0000000000000005","\\x0100000000fc60","\\x0100000000fcd90103a201d90102816161616280","\\x0100000000fcda68746b76a16820efbbbf6e616d65782120efbbbf737461727473207769746820612062797465206f72646572206d61726b"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042478001, 1799523042478001, 1799523042478, '88ffecb9-51d1-382a-3932-000000000002', 1, '{0,0}', '{1799523042478001}', '{1799523042478}', '{7258118400000}', '{"\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f407a6f6e65004062756666657200"}', '{"\\x0100000000fcda68746b62430102ff"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042481001, 1799523042481001, 1799523042481, '88ffecb9-51d1-382a-3932-000000000003', 1, '{0,0}', '{1799523042481001}', '{1799523042481}', '{NULL}', '{"\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4064656c6574656400"}', '{"\\x0100000000fcf5"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042481003, 1799523042481002, 1799523042481, '88ffecb9-51d1-382a-3932-000000000004', 1, '{9,0}', '{1799523042481002}', '{1799523042481}', '{NULL}', '{"\\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4064656c6574656400"}', '{NULL}');
INSERT INTO htkv.htkv_groups VALUES (1799523042483001, 1799523042483001, 1799523042483, '88ffecb9-51d1-382a-3932-000000000005', 1, '{0,0}', '{1799523042483001}', '{1799523042483}', '{NULL}', '{"\\x007261772f6279746573"}', '{"\\x6e6f74206120706c61696e2076616c7565"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042489001, 1799523042489001, 1799523042489, '88ffecb9-51d1-382a-3932-000000000006', 1, '{0,0,0,0}', '{1799523042489001}', '{1799523042489}', '{NULL}', '{"\\x00636f6c6c656374696f6e732f75736572732f64232f636174616c6f67"}', '{"\\x7b226c6173744964223a312c22696e6465786573223a5b7b226e616d65223a22656d61696c222c226964223a312c22756e69717565223a747275652c2276657273696f6e223a302c226973436f6d706c657465223a747275657d5d2c226f62736f6c657465223a5b5d7d"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042495024, 1799523042495024, 1799523042495, '88ffecb9-51d1-382a-3932-000000000007', 24, '{0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}', '{1799523042495001,1799523042495002,1799523042495003,1799523042495004,1799523042495005,1799523042495006,1799523042495007,1799523042495008,1799523042495009,1799523042495010,1799523042495011,1799523042495012,1799523042495013,1799523042495014,1799523042495015,1799523042495016,1799523042495017,1799523042495018,1799523042495019,1799523042495020,1799523042495021,1799523042495022,1799523042495023,1799523042495024}', '{1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495,1799523042495}', '{NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}', '{"\\x00636f6c6c656374696f6e732f75736572732f642f108000000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10bff0000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c000000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c008000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c010000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c014000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c018000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c01c000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c020000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c022000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c024000000000000","\\x00636f6c6c656374696f6e732f75736572732f642f10c026000000000000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4030406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4031406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4032406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4033406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4034406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4035406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4036406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4037406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4038406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f4039406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f403130406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f75736572732f64232f312f403131406578616d706c652e636f6d0000"}', '{"\\x0100000000fca26269640065656d61696c6d30406578616d706c652e636f6d","\\x0100000000fca26269640165656d61696c6d31406578616d706c652e636f6d","\\x0100000000fca26269640265656d61696c6d32406578616d706c652e636f6d","\\x0100000000fca26269640365656d61696c6d33406578616d706c652e636f6d","\\x0100000000fca26269640465656d61696c6d34406578616d706c652e636f6d","\\x0100000000fca26269640565656d61696c6d35406578616d706c652e636f6d","\\x0100000000fca26269640665656d61696c6d36406578616d706c652e636f6d","\\x0100000000fca26269640765656d61696c6d37406578616d706c652e636f6d","\\x0100000000fca26269640865656d61696c6d38406578616d706c652e636f6d","\\x0100000000fca26269640965656d61696c6d39406578616d706c652e636f6d","\\x0100000000fca26269640a65656d61696c6e3130406578616d706c652e636f6d","\\x0100000000fca26269640b65656d61696c6e3131406578616d706c652e636f6d","\\x108000000000000000","\\x10bff0000000000000","\\x10c000000000000000","\\x10c008000000000000","\\x10c010000000000000","\\x10c014000000000000","\\x10c018000000000000","\\x10c01c000000000000","\\x10c020000000000000","\\x10c022000000000000","\\x10c024000000000000","\\x10c026000000000000"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042498001, 1799523042498001, 1799523042498, '88ffecb9-51d1-382a-3932-000000000008', 1, '{0,0,0,0}', '{1799523042498001}', '{1799523042498}', '{NULL}', '{"\\x00636f6c6c656374696f6e732f70617469656e74732f64232f636174616c6f67"}', '{"\\x7b226c6173744964223a312c22696e6465786573223a5b7b226e616d65223a22656d61696c222c226964223a312c22756e69717565223a747275652c2276657273696f6e223a302c226973436f6d706c657465223a747275657d5d2c226f62736f6c657465223a5b5d7d"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042502024, 1799523042502024, 1799523042502, '88ffecb9-51d1-382a-3932-000000000009', 24, '{0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0}', '{1799523042502001,1799523042502002,1799523042502003,1799523042502004,1799523042502005,1799523042502006,1799523042502007,1799523042502008,1799523042502009,1799523042502010,1799523042502011,1799523042502012,1799523042502013,1799523042502014,1799523042502015,1799523042502016,1799523042502017,1799523042502018,1799523042502019,1799523042502020,1799523042502021,1799523042502022,1799523042502023,1799523042502024}', '{1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502,1799523042502}', '{NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL}', '{"\\x00636f6c6c656374696f6e732f70617469656e74732f642f108000000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10bff0000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c000000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c008000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c010000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c014000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c018000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c01c000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c020000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c022000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c024000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f642f10c026000000000000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4030406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4031406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4032406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4033406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4034406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4035406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4036406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4037406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4038406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f4039406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f403130406578616d706c652e636f6d0000","\\x00636f6c6c656374696f6e732f70617469656e74732f64232f312f403131406578616d706c652e636f6d0000"}', '{"\\x020101654b8a65dd7f4f1b75273dd9b3ab303f86bd1cb6ce265d55163e1933b9a5628a62ef91d296c763a33f4c5ea78fb43818063e3e3ae5c0254b969d0134b06e97c42eefcdab3dd084bc740539461c3988d4e5bc42d6ebc609e0b46fe63e629ccfa4e89a6939a6f02083d524a1d7b9ad6ab3674ee1eb466c46cb5ff9d769a4382d30e80e6a509767c740bb8adc160ef9e3c01636f7a89629049aaa5b5ee4a0127b627cf992d3c2be","\\x020101654b8a65dd7f4f1b8a707561ff130f1b95d6ecea0b21b7aefbc0d3acf9ac99b06e32a72273bea9b43ef799ee5300bf56ed9145d1473dd13dfbc75bbee00c73b49c5471acedaa2756e48570b1f09a8e52ac5e4ed99c0ea7967b578db0dba41d8d12df6413505987e4797329cfad09078d0d08b0976a705c7e9d76a216b00a99f77f486a79def44764f90785b2c8618669f32443b7209be0484cd1d76285c15a698a6bc35ba360","\\x020101654b8a65dd7f4f1b63f2aa3fcd438bd34b7622dbefca4db609f24bd02378317c7a1ee8f8db6c8f11ca9658859550749a6d5b119b052f70c634251ae6a4c788a9f0832094d7485b20ec4fa775daf52da78069296543b9ea273185efea9b2c8a790e1a034d944f561fad1a0924b21f89d606e2177e65f17205e150aa55a4665d96db0ffa6cd2dbfcbef7bd9f93683d2d37b8a7214217d33e3ded191fdf3c8cb1d46d06bfacfce2","\\x020101654b8a65dd7f4f1b97f618573c9db1370a2a278971f5845319644eed7affb757789fe1b6a0bf146bc322a469ad84392a97ea683699b492a6da432969c9ef3dc640db28d08ff161bbd39bb91a6ff9a3c2ff3e9e91570cb654e696556e0fed8951c0d01ae470524cafa498e44e611346e964c4b3b25dfc936199c7f6d568aad9c6dc9941a0376549d00988b1635fc050c4bddfa71766f81ddcabf4c0762f8d4a5f68766f9b399c","\\x020101654b8a65dd7f4f1b6736ba55088a6ea140c72aa479004f15ad251618463dc172e464814e06d20220d28f8c559e9b1e871d42cb5392c59340d289b3a4547d923561cd6e6657431b09ffce75e97556cfd68f311bcb41bb69e7dce1fbd790d631664bfbf33886890d9b6b34f773f03695acfebe332ddfb5b4c7e88f1936fa9471331a0b83392f4da5bda4d000994340863f4ee6e15ec534f1089ad4c914f411025785529aea7678","\\x020101654b8a65dd7f4f1bd494d9036c3b7ed3e1434a3d1b3a14b12d2f9a09fc0152d8adb929bf9e23e028cc7668ef0fa82a09ce76c784a6657068c436c5f645d35e48c37a79ff628c498b4318673ccbf4e999ceeb135559e2be7142f00a3b3cc6a09bbe2d749ebe365395c2eb0f568aaee988b59807c4dbb40d4ce509b2c5387820942b6fe7f6af5d3dc04c43863a158d6d8bdc71eb8b2b743ee6cbeec02dbc11b28a5762ba52c692","\\x020101654b8a65dd7f4f1b1413e39f5cfff7f9cb3e2a3cb60a40bfd3151e208ac14506e4a7dc586015e641263bceddfcc5511aaea9e893371326bc79b783291a507ffed927715c6bce9a6fbf04c83edb6c62759be517cb35634fe2dd9336d3c8c1abac89e4dfcec5a3ac5db86cbcb7d2413a916653ebe1020ed1e6c814fb2d4ecbaa97b69a3320d57b7445048997a42aa623b097e00e650a435316902dc52c9dafa1fd9356b0d5eb5a","\\x020101654b8a65dd7f4f1b7d80a10f3c7e857421977c0c4109a73989413b3938ec183eb4997d082c43db57f429d633e77cbbe27998d4c0c1b8420c543ffb8c2c5d8b61121c2a4256feaa273e474681e05fc7037940a86370e17a3723a0c1ce16bc8b891c54b184f18974b0571d84e2929b493f6adf709823dac9f65153f30d93d4e4768fa9c0d19a81597c2f62e4b3e329766ff15b4e3a25d4fbb443909e076d493e7182abbe2ddf0c","\\x020101654b8a65dd7f4f1ba7350a1744d558e9507097aa7218ccf415693fd6708bdbe62a7b9f9308458bdd884b62eedd21fe3f8141d976cecce2068d1922ca99a5f6e63fe48a2854c92909122d88861c745658560aaac95a83c0ebdfa07ede1cef42b74c64220a16810037b5e34d16eaec78805ee3ceedf45bc5ef4da786dfab5df3419dbb8bf293ab86516bdc08697819c1b257bc1a1374a55b2fa19b2dae038b7cac6b4e747907c9","\\x020101654b8a65dd7f4f1b41ecfc75fd7a688c78904a8fafba3f20d87a5bfea04a4f84f941d4f5aca512c0e5323704264c0932bc1551a59f789b78c0e411da1ce982564b969f1785489e40990438dc00f20943f45a42991bb6fc826918ae4bf3e2e8bc889aac604a80140a9a80ee46dc5955beb3ff336d3f5d84b0657b3ba962fa14e64ee11e0ce5887e8ee1ac5cfd10b1aedfd723b745f1860c16edf67ddeb02b9f6f1689fe6b04ae","\\x020101654b8a65dd7f4f1bf2974d4a771d8539d2f70c615f6579b1de30314140cf94d18f0db100540f9176f3a6d463d7d62e44607909a7ed3a6e6979d708999bb4f9b70b097b400c190ae5c0bab88459d13ec33516115708aa9f220431ee9adf126588265010c3782295b4c5d01828f13ca178626625934b718930ca8396c7325b09c9eb94f72ee86172ed5b14911eb4b8833d94f916050098a7fd6b32eebd18a843f78fc05862e352a7","\\x020101654b8a65dd7f4f1bee7ce842fa889dde4b56dc00ac46acdb0b02dc241a6732dd441581d88eb0c97a1f9e207ae3bde88c1336a94d3e0802acb3ca353dbaa6c0aa68c449911c31ba09662c86c1c80d69de70f0986cbeb7ea8308af392c75b2e2bfb232ba807a74f6b461900e3e6a37470a716ecacde1c8104aa10cfa3e1c785cf94f9303a7d7cc1003b7abc3d27e309310f305e876d36b05394937f87c8580d4a9f6d79c9d672b73","\\x108000000000000000","\\x10bff0000000000000","\\x10c000000000000000","\\x10c008000000000000","\\x10c010000000000000","\\x10c014000000000000","\\x10c018000000000000","\\x10c01c000000000000","\\x10c020000000000000","\\x10c022000000000000","\\x10c024000000000000","\\x10c026000000000000"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042504004, 1799523042504004, 1799523042504, '88ffecb9-51d1-382a-3932-00000000000a', 4, '{0,0,0,0,0,0,0}', '{1799523042504001,1799523042504002,1799523042504003,1799523042504004}', '{1799523042504,1799523042504,1799523042504,1799523042504}', '{NULL,NULL,NULL,NULL}', '{"\\x007175657565732f7265706f7274732f646174612f796561726c79","\\x007175657565732f7265706f7274732f70656e64696e672f74696d65642f66343662376637323239633034366237663732323963306530386531636534392f302f302f796561726c79","\\x007175657565732f7265706f7274732f6964732f362f796561726c792f6634366237663732323963303436623766373232396330653038653163653439","\\x007175657565732f7265706f7274732f636f756e74732f3031386363323532306131393030303036356439616339653235373762653264"}', '{"\\x7b2263726f6e223a223330203220312031202a222c2274696d655a6f6e65223a224575726f70652f4265726c696e227d0a2273616c657322","\\x","\\x","\\x312030"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042506001, 1799523042506001, 1799523042506, '88ffecb9-51d1-382a-3932-00000000000b', 1, '{0,0}', '{1799523042506001}', '{1799523042506}', '{1799526642506}', '{"\\x006c6f636b732f7265706f7274"}', '{"\\x39316130653433392d633338372d346536372d613432322d3361613663376130393134650a"}');
INSERT INTO htkv.htkv_groups VALUES (1799523042508001, 1799523042508001, 1799523042508, '88ffecb9-51d1-382a-3932-00000000000c', 1, '{9,0}', '{1799523042508001}', '{1799523042508}', '{NULL}', '{"\\x006c6f636b732f7265706f7274"}', '{NULL}');


--
-- Data for Name: htkv_store; Type: TABLE DATA; Schema: htkv; Owner: -
--

INSERT INTO htkv.htkv_store VALUES ('ffa082bc-0aa5-4b95-b7a3-afe2c270c58e', 1, 1, 3600000);


--
-- Data for Name: htkv_tombstones; Type: TABLE DATA; Schema: htkv; Owner: -
--

INSERT INTO htkv.htkv_tombstones VALUES (1799523042481003, 1799523042481002, 1799523042481, '\x00636f6c6c656374696f6e732f68746b762e76616c7565732f642f4064656c6574656400');
INSERT INTO htkv.htkv_tombstones VALUES (1799523042508001, 1799523042508001, 1799523042508, '\x006c6f636b732f7265706f7274');


--
-- Name: htkv_entries htkv_entries_pkey; Type: CONSTRAINT; Schema: htkv; Owner: -
--

ALTER TABLE ONLY htkv.htkv_entries
    ADD CONSTRAINT htkv_entries_pkey PRIMARY KEY (key);


--
-- Name: htkv_flushes htkv_flushes_pkey; Type: CONSTRAINT; Schema: htkv; Owner: -
--

ALTER TABLE ONLY htkv.htkv_flushes
    ADD CONSTRAINT htkv_flushes_pkey PRIMARY KEY (sequence);


--
-- Name: htkv_groups htkv_groups_pkey; Type: CONSTRAINT; Schema: htkv; Owner: -
--

ALTER TABLE ONLY htkv.htkv_groups
    ADD CONSTRAINT htkv_groups_pkey PRIMARY KEY (sequence);


--
-- Name: htkv_groups htkv_groups_token_key; Type: CONSTRAINT; Schema: htkv; Owner: -
--

ALTER TABLE ONLY htkv.htkv_groups
    ADD CONSTRAINT htkv_groups_token_key UNIQUE (token);


--
-- Name: htkv_store htkv_store_pkey; Type: CONSTRAINT; Schema: htkv; Owner: -
--

ALTER TABLE ONLY htkv.htkv_store
    ADD CONSTRAINT htkv_store_pkey PRIMARY KEY (id);


--
-- Name: htkv_tombstones htkv_tombstones_pkey; Type: CONSTRAINT; Schema: htkv; Owner: -
--

ALTER TABLE ONLY htkv.htkv_tombstones
    ADD CONSTRAINT htkv_tombstones_pkey PRIMARY KEY (key, sequence);


--
-- Name: htkv_entries_expiry; Type: INDEX; Schema: htkv; Owner: -
--

CREATE INDEX htkv_entries_expiry ON htkv.htkv_entries USING btree (expires_at) WHERE (expires_at IS NOT NULL);


--
-- Name: htkv_tombstones_age; Type: INDEX; Schema: htkv; Owner: -
--

CREATE INDEX htkv_tombstones_age ON htkv.htkv_tombstones USING btree (removed_at);


--
-- PostgreSQL database dump complete
--


