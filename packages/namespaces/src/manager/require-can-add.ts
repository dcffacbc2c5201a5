/** Whether a storage has room for new names. */
import type { Listed } from '../backing/catalog.ts';
import { namespaceExists, tooManyNamespaces } from '../base/failure.ts';
import type { StorageOptions } from '../settings/storage-options.ts';

/** Throws `NAMESPACES_EXISTS` or `NAMESPACES_TOO_MANY`. With `replace`, a name that is listed is not new. */
export function requireCanAdd(
  { maxNamespaces = 0 }: StorageOptions,
  wanted: readonly string[],
  listed: ReadonlyMap<string, Listed>,
  replace = false,
): void {
  const names = wanted.filter((name) => !replace || !listed.has(name));
  const taken = names.find((name, index) => listed.has(name) || names.indexOf(name) !== index);
  if (taken !== undefined) throw namespaceExists(taken);
  if (maxNamespaces > 0 && names.length > 0 && listed.size + names.length > maxNamespaces)
    throw tooManyNamespaces(maxNamespaces);
}
