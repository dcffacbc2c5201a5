/** Lists the folders of collections or queues without reading a key outside of the caller's scopes. */
import { Buffer } from 'node:buffer';

import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';

import { namespaceOf } from '../access/exchange.ts';
import { readTree } from '../data/folders.ts';
import type { UserData } from '../data/user-data.ts';

/** In a store with expiring keys, a count visits every key and blocks the application meanwhile. */
export const COUNT_MAX = 100_000;

const FOLDERS_PER_PAGE = 100;
const SLASH = Buffer.from('/');

export const FolderQuery: Type.TObject<{ cursor: Type.TOptional<Type.TString> }> = Type.Object(
  { cursor: Type.Optional(Type.String({ pattern: '^([0-9a-f]{2})+$' })) },
  { additionalProperties: false },
);

/** A page of the folders directly below `root` of which the caller may read at least a part. */
export async function readableFolders(
  request: FastifyRequest,
  data: UserData,
  root: string,
  cursor: string = '',
): Promise<{ readonly folders: string[]; readonly cursor: string | undefined }> {
  const from = Buffer.from(cursor, 'hex');
  const found = new Set<string>();
  for (const scope of request.exchange.caller.prefixesFor('read', namespaceOf(request))) {
    if (!scope.startsWith(root) && !root.startsWith(scope)) continue;
    const prefix = Buffer.from(scope.length > root.length ? scope : root);
    const end = prefix.indexOf(SLASH, root.length);
    if (end === -1) {
      const query = { prefix, separators: SLASH, limit: FOLDERS_PER_PAGE + 1, from };
      const { items } = await readTree((range, options) => data.keyPage(range, options), query);
      for (const { key } of items) found.add(Buffer.from(key).toString('hex'));
    } else found.add(prefix.toString('hex', 0, end + 1));
  }
  const sorted = [...found].filter((hex) => hex >= cursor).toSorted();
  const names = sorted.slice(0, FOLDERS_PER_PAGE).map((hex) => Buffer.from(hex, 'hex').toString());
  return { folders: names.filter((name) => name.endsWith('/')), cursor: sorted[FOLDERS_PER_PAGE] };
}
