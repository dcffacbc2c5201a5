/**
 * Loads the optional package `pg`. The main entry reaches this module, so the import is hidden from bundlers, which would warn
 * about it in programs that have no use for it. A bundled program passes the package as an option.
 */
import { CodedError, errorCode } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import type pg from 'pg';

export type Library = Pick<typeof pg, 'Client'>;

export async function loadLibrary(given: unknown, name = 'pg'): Promise<Library> {
  if (typeof (given as Partial<Library> | undefined)?.Client === 'function') return given as Library;
  if (given !== undefined)
    throw new ArgumentTypeError("the option pg must be the result of import pg from 'pg'");
  try {
    return ((await import(/* webpackIgnore: true */ /* @vite-ignore */ name)) as { default: Library })
      .default;
  } catch (cause) {
    if (errorCode(cause)?.endsWith('MODULE_NOT_FOUND') !== true) throw cause;
    throw new CodedError(
      'POSTGRES_LIBRARY_MISSING',
      'a postgres:// URL requires the package pg; run npm install pg. In a bundled program, import it and call open(url, { pg })',
      { cause },
    );
  }
}
