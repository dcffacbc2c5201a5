/** Reads the URL of a store. No error repeats any part of it, because a mistyped URL may have its password anywhere. */
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';
import { kindOf } from '@htkv/store/internal';

import { checkedSchema, DEFAULT_SCHEMA } from '../schema/schema-sql.ts';

export interface Address {
  /** For `pg`; the same for all stores of a database. */
  readonly connectionString: string;
  readonly schema: string;
  /** The host, the port and the schema. */
  readonly place: string;
}

/** `pg` takes a user without a host, as for a Unix socket, and `URL` does not. */
const NO_HOST = /^([^/]*\/\/[^/]*@)(?=\/)/;
const STAND_IN = 'no-host.invalid';
const PARAMETERS_OF_PG =
  /^(?:host|port|user|password|options|ssl(?:mode|cert|key|rootcert|negotiation)?|uselibpqcompat|client_encoding|(?:fallback_)?application_name|(?:statement|lock|query|idle_in_transaction_session)_timeout)$/;
/** What providers add for other clients, as `name=value`. Ignoring these changes neither the target nor the security of a connection. */
const HARMLESS =
  /^(?:(?:connection_limit|(?:connect|pool|socket|tcp_user)_timeout|statement_cache_size|pgbouncer|supa|workaround|keepalives(?:_idle|_interval|_count)?)=.*|(?:channel_binding|gssencmode)=(?:disable|prefer)|target_session_attrs=(?:any|read-write|primary))$/;
const MEANT_AS_SCHEMA = /s[chk]{1,2}[ae]*m|search_?path/i;

export function addressOf(location: string | URL): Address {
  const text: unknown = (location as Partial<URL> | undefined)?.href ?? location;
  if (typeof text !== 'string')
    throw new ArgumentTypeError(`the URL must be a string or a URL, received ${kindOf(location)}`);
  const url = /^postgres(?:ql)?:\/\//i.test(text) ? URL.parse(text.replace(NO_HOST, `$1${STAND_IN}`)) : null;
  if (url === null || hasSplitPassword(url))
    throw new ArgumentRangeError(
      'invalid PostgreSQL URL: write postgres://user:password@host:port/database with one host, ' +
        'and pass the user and the password through encodeURIComponent',
    );
  const { searchParams } = url;
  const schema = checkedSchema(searchParams.get('schema') ?? DEFAULT_SCHEMA);
  searchParams.delete('schema');
  for (const [name, value] of searchParams) checkParameter(name, value, searchParams);
  const [host, port] = [searchParams.get('host') ?? url.hostname, searchParams.get('port') ?? url.port];
  return {
    connectionString: url.href.replace(`@${STAND_IN}/`, '@/'),
    schema,
    place: `postgres://${host}:${port || '5432'} ${schema}`,
  };
}

/** `pg` ignores what it does not know, so a mistyped `sslmode` would give a connection without TLS. */
function checkParameter(name: string, value: string, all: URLSearchParams): void {
  if (PARAMETERS_OF_PG.test(name) || HARMLESS.test(`${name}=${value}`)) return;
  // Channel binding authenticates the server, as checking its certificate does.
  if (name === 'channel_binding' && value === 'require' && checksCertificate(all)) return;
  const shown = all.has('password') ? '' : ` ${JSON.stringify(name)}`;
  const remedy = MEANT_AS_SCHEMA.test(name)
    ? 'to choose a store, write schema=NAME'
    : /ssl|tls|channel_binding/i.test(name)
      ? 'for TLS, write sslmode=verify-full'
      : 'correct or remove it';
  throw new ArgumentRangeError(`unsupported parameter${shown} in the PostgreSQL URL; ${remedy}`);
}

function checksCertificate(all: URLSearchParams): boolean {
  const mode = all.getAll('sslmode').at(-1);
  return mode === 'verify-full' || (mode === 'require' && !all.has('uselibpqcompat'));
}

/** After a `/`, `?` or `#` in the password, its first part is taken for the host or the port, which errors show. */
function hasSplitPassword({ username, pathname, hash, search, searchParams }: URL): boolean {
  if (pathname.includes('@') || hash !== '') return true;
  if (pathname === '' && username === '' && search.includes('@')) return true;
  return [...searchParams.keys()].some((name) => name.includes('@'));
}
