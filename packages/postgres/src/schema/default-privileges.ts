/**
 * Keeps default privileges from exposing a store: a host such as Supabase gives new tables to an anonymous role. PostgreSQL does
 * not record where a privilege came from, so a table's comment says that such privileges were revoked, and later ones are meant.
 * The comment has the table's OID, because restoring a dump applies the default privileges again.
 */

/** Of all formats. With names, the query uses an index, however many stores the database has. */
const TABLE_NAMES =
  "'htkv_store', 'htkv_entries', 'htkv_tombstones', 'htkv_groups', 'htkv_flushes', 'htkv_replaced'";
const MARK = `'htkv: default privileges were revoked from table ' || c.oid`;
/** Begins the comment of a table that `open` has found exposed. The roles follow, each between spaces. */
const EXPOSED = 'htkv: default privileges may have exposed this table to';

/**
 * A query for the tables and roles, quoted, that may have privileges by default. `schema` is an SQL expression. The default
 * privileges may have been dropped since, so this is every role, unless it has just the grants of the manual and no default explains them.
 */
export function defaultGrantsSql(schema: string): string {
  const role = roleOf('held.grantee');
  return `select distinct t.oid::regclass as relation, ${role} as grantee
    from (${unmarkedTables(schema)}) t, aclexplode(t.relacl) held
    where held.grantee <> t.relowner and (
      held.grantee = 0 or held.is_grantable or held.privilege_type not in ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
      or not exists (select from pg_catalog.pg_namespace n, aclexplode(n.nspacl) given
        where n.oid = t.relnamespace and given.grantee = held.grantee)
      or not exists (select from pg_catalog.pg_proc p, aclexplode(p.proacl) given
        where p.proname = 'htkv_may_write' and p.pronamespace = t.relnamespace and given.grantee = held.grantee)
      or exists (select from pg_catalog.pg_default_acl d, aclexplode(d.defaclacl) given
        where d.defaclobjtype in ('r', 'f') and d.defaclnamespace in (0, t.relnamespace) and held.grantee <> d.defaclrole
          and given.grantee = held.grantee and given.privilege_type in (held.privilege_type, 'EXECUTE'))
      or obj_description(t.oid, 'pg_class') like '${EXPOSED} %'
        and strpos(substr(obj_description(t.oid, 'pg_class'), ${EXPOSED.length + 1}), ' ' || ${role} || ' ') > 0)`;
}

/** A statement that keeps those roles suspect, whatever becomes of the default privileges. `schema` is a checked name. */
export function noteExposureSql(schema: string): string {
  return `do $htkv$ declare item record; begin
for item in select relation, string_agg(grantee, ' ') as roles from (${defaultGrantsSql(`'${schema}'`)}) grants group by relation loop
  execute format('comment on table %s is %L', item.relation, '${EXPOSED} ' || item.roles || ' ');
end loop;
end $htkv$;`;
}

/** Statements for the block of `upgradeSql`, which has just created the schema `store`. */
export const PROTECT_SCHEMA: string = `for item in select distinct ${roleOf('held.grantee')} as grantee
    from pg_catalog.pg_namespace, aclexplode(nspacl) held where nspname = store and held.grantee <> nspowner loop
    execute format('revoke all on schema %I from %s', store, item.grantee);
  end loop;`;

/** Statements for the same block. Routines run with the rights of their caller, so they need no protection. */
export const PROTECT_TABLES: string = `for item in ${defaultGrantsSql('store')} and pg_has_role(t.relowner, 'usage') loop
  execute format('revoke all on table %s from %s cascade', item.relation, item.grantee);
end loop;
for item in ${unmarkedTables('store')} and pg_has_role(c.relowner, 'usage') loop
  execute format('comment on table %s is %L', item.oid::regclass, item.mark);
end loop;`;

/**
 * Statements for the same block, after an upgrade and {@link PROTECT_TABLES}. Running processes use what it has added at once, so
 * each role gets the rights that it has on the entries and the routines.
 */
export const EXTEND_GRANTS: string = `for item in select privilege_type, ${roleOf('held.grantee')} as grantee, added.oid::regclass as added
  from pg_catalog.pg_class entries, aclexplode(entries.relacl) held, pg_catalog.pg_class added
  where entries.oid = 'htkv_entries'::regclass and held.grantee <> entries.relowner
    and added.relnamespace = entries.relnamespace and added.relname in (${TABLE_NAMES}) and added.oid <> all(old_tables) loop
  execute format('grant %s on %s to %s', item.privilege_type, item.added, item.grantee);
end loop;
for item in select ${roleOf('held.grantee')} as grantee, p.oid::regprocedure as added
  from pg_catalog.pg_proc old, aclexplode(old.proacl) held, pg_catalog.pg_proc p
  where old.oid = 'htkv_may_write'::regproc and p.pronamespace = old.pronamespace and starts_with(p.proname, 'htkv_') loop
  execute format('grant execute on routine %s to %s', item.added, item.grantee);
end loop;`;

/** The tables of the schema `store`, for `old_tables`. */
export const TABLES_OF_STORE: string = `array(select oid from pg_catalog.pg_class
  where relname in (${TABLE_NAMES}) and relnamespace = quote_ident(store)::regnamespace)`;

function unmarkedTables(schema: string): string {
  return `select c.oid, c.relacl, c.relowner, c.relnamespace, ${MARK} as mark
    from pg_catalog.pg_class c
    where c.relname in (${TABLE_NAMES}) and c.relnamespace = (select oid from pg_catalog.pg_namespace where nspname = ${schema})
      and obj_description(c.oid, 'pg_class') is distinct from ${MARK}`;
}

function roleOf(oid: string): string {
  return `case ${oid} when 0 then 'public' else ${oid}::regrole::text end`;
}
