/** `/tree`: the keys as folders, for people who look for something. */
import { Buffer } from 'node:buffer';

import { jsonLine, textOfBytes } from '@htkv/transfer/internal';
import { Type } from 'typebox';

import type { ServerContext } from '../context/server-context.ts';
import { readTree, type TreeItem } from '../data/folders.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { bytesOfQuery, encodingFor, EncodingSchema } from '../wire/byte-text.ts';
import { cursorOf, keyOfCursor } from '../wire/cursor.ts';
import { listPieces } from '../wire/json-pieces.ts';
import { FailureSchema, sendPieces, SequenceSchema } from './route-schemas.ts';

const ITEMS = 100;
const ITEMS_MAX = 1000;
const CURSOR_SEARCH = { limit: 64, bytesMax: Infinity };

const TreeQuery = Type.Object(
  {
    prefix: Type.Optional(Type.String()),
    separators: Type.Optional(
      Type.String({
        pattern: '^[\\x00-\\x7e]+$',
        description: 'Characters that end a folder name. Default: `:/`.',
      }),
    ),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: ITEMS_MAX })),
    cursor: Type.Optional(Type.String({ description: 'The `cursor` from the previous page.' })),
    encoding: Type.Optional(EncodingSchema),
  },
  { additionalProperties: false },
);
const TreeResponse = Type.Object(
  {
    items: Type.Array(
      Type.Object(
        {
          key: Type.String({ description: 'The key, or the prefix of a folder.' }),
          encoding: EncodingSchema,
          version: Type.Optional(Type.Integer({ description: 'Absent for a folder.' })),
        },
        { title: 'TreeItem' },
      ),
    ),
    cursor: Type.Optional(Type.String({ description: 'Cursor for the next page; absent on the last page.' })),
    sequence: SequenceSchema,
  },
  { title: 'Tree' },
);

export function addTreeRoutes(server: HttpServer, { dataFor }: ServerContext): void {
  server.route({
    method: 'GET',
    url: '/tree',
    schema: {
      operationId: 'listTree',
      tags: ['ranges'],
      summary: 'List the folders and keys below a prefix',
      description:
        'A folder is a key prefix that ends in a separator. Response time does ' +
        'not depend on the number of keys in a folder.',
      querystring: TreeQuery,
      response: { 200: TreeResponse, '4xx': FailureSchema },
    },
    handler: async (request, reply) => {
      const { separators = ':/', limit = ITEMS, cursor, encoding } = request.query;
      const prefix = bytesOfQuery(request.query.prefix ?? '', encoding, 'prefix');
      const data = dataFor(request);
      const { sequence } = data;
      const from =
        cursor === undefined
          ? undefined
          : await keyOfCursor('t', cursor, { prefix }, (part) => data.keyPage(part, CURSOR_SEARCH));
      const query = { prefix, separators: Buffer.from(separators), limit, from };
      const { items, next } = await data.inOneState((held) =>
        readTree((range, options) => held.keyPage(range, options), query),
      );
      data.hold(items.reduce((sum, { key }) => sum + key.length, 0));
      const piecesOf = ({ key, version }: TreeItem): string[] => {
        const written = encodingFor(encoding, key);
        return [jsonLine({ key: textOfBytes(key, written), encoding: written, version })];
      };
      return sendPieces(
        reply,
        listPieces('items', items, piecesOf, { cursor: cursorOf('t', next, true), sequence }),
      );
    },
  });
}
