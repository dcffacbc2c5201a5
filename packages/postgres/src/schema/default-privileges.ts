/**
 * Keeps default privileges from exposing a store: a host such as Supabase gives new tables to an anonymous role. PostgreSQL does
 * not record where a privilege came from, so a table's comment says that such privileges were revoked, and later ones are meant.
 * The comment has the table's OID, because restoring a dump applies the default privileges again.
 */

/** Of all formats. With names, the query uses an index, however many stores the database has. */
const TABLE_NAMES = "'htkv_store', 'htkv_entries', 'htkv_tombstones', 'htkv_groups', 'htkv_flushes'";
const MARK = `'htkv: default privileges were revoked from table ' || c.oid`;

/** A query for the tables and roles, quoted, that may have privileges by default. `schema` is an SQL expression. */
export function defaultGrantsSql(schema: string): string {
  return `select distinct t.oid::regclass as relation, ${roleOf('held.grantee')} as grantee
    from (${unmarkedTables(schema)}) t, aclexplode(t.relacl) held, pg_catalog.pg_default_acl d, aclexplode(d.defaclacl) given
    where d.defaclobjtype = 'r' and d.defaclnamespace in (0, t.relnamespace) and held.grantee not in (t.relowner, d.defaclrole)
      and (held.grantee, held.privilege_type) = (given.grantee, given.privilege_type)`;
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

function unmarkedTables(schema: string): string {
  return `select c.oid, c.relacl, c.relowner, c.relnamespace, ${MARK} as mark
    from pg_catalog.pg_class c
    where c.relname in (${TABLE_NAMES}) and c.relnamespace = (select oid from pg_catalog.pg_namespace where nspname = ${schema})
      and obj_description(c.oid, 'pg_class') is distinct from ${MARK}`;
}

function roleOf(oid: string): string {
  return `case ${oid} when 0 then 'public' else ${oid}::regrole::text end`;
}
