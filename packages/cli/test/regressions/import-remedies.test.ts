/** Proves that the remedies which `import` gives for wrapped records and for the output of `collection export` work. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { openApplication } from '../application.ts';
import { RAW_KEYS, runCommand, type Completed } from '../captured-io.ts';

const ROWS = [{ code: 'AW' }, { code: 'NO' }];

function importOf(content: string, words: string[] = [], dataDir = freshDirectory()): Promise<Completed> {
  return runCommand(['import', '-d', dataDir, ...words], { stdin: [content] });
}

/** What jq prints for a filter of fields and iterations. */
function jq(filter: string, input: unknown): string {
  let values = [input];
  for (const [, name, quoted] of filter.matchAll(/\[\]|\.(?:(\w+)|("(?:[^"\\]|\\.)*"))/g)) {
    const field = quoted === undefined ? name : (JSON.parse(quoted) as string);
    values = (values as Record<string, unknown>[]).flatMap((value) =>
      field === undefined ? Object.values(value) : [value[field]],
    );
  }
  return values.map((value) => `${JSON.stringify(value, undefined, 2)}\n`).join('');
}

test.for<[filter: string, content: unknown]>([
  ['."3166-1"[]', { '3166-1': ROWS }],
  ['.value[]', { '@odata.count': 2, value: ROWS }],
  ['.results[]', { status: { code: 200 }, warnings: [{ code: 1 }], results: ROWS }],
  ['.data.edges[].node', { data: { edges: ROWS.map((node) => ({ node })) } }],
  ['.[].rows[]', ROWS.map((row) => ({ rows: [row] }))],
  ['.[]', { aruba: ROWS[0], norway: ROWS[1] }],
  [String.raw`."Ada\u0027s"[]`, { "Ada's": ROWS }],
])('wrapped records are imported once they are extracted with %s', async ([filter, content]) => {
  const { code, stderr } = await importOf(JSON.stringify(content), ['--key', 'code']);
  expect([code, /jq '(.*)' FILE/.exec(stderr)?.[1]]).toEqual([1, filter]);
  const dataDir = freshDirectory();
  await importOf(jq(filter, content), ['--key', 'code'], dataDir);
  expect((await runCommand(['list', '-d', dataDir])).stdout).toBe('AW\t{"code":"AW"}\nNO\t{"code":"NO"}\n');
});

test('without --key, the advice names no member, which may be a key', async () => {
  const content = { entries: [{ key: 'a', value: '1' }] };
  const { stderr } = await importOf(JSON.stringify(content));
  expect(stderr).toMatch(/--json-values.* jq '\.FIELD' FILE/);
  expect(stderr).not.toContain('entries');
  expect((await importOf(jq('.entries', content))).stderr).toBe(`1 entry imported\n${RAW_KEYS}`);
});

test('a later record without its key is not taken for a wrapper', async () => {
  const { stderr } = await importOf(JSON.stringify([...ROWS, { parts: ROWS }]), ['--key', 'code']);
  expect(stderr).toContain('the field "code" is missing');
});

test.for([['a-1'], [7], [['ada', 7]]] as const)(
  'a collection with the key %j is copied as the refusal of its export advises',
  async ([id]) => {
    const [source, target, order] = [freshDirectory(), freshDirectory(), { id, placed: new Date(0) }];
    const options = { key: (each: typeof order) => each.id, indexes: { placed: () => 0 } };
    {
      await using db = await openApplication(source);
      await (await db.collection('orders', options)).put(order, { ttl: 3_600_000 });
    }
    const { stdout: documents } = await runCommand(['collection', 'export', '-d', source, 'orders']);
    const { stderr } = await importOf(documents, [], target);
    const words = /^(?:(?!--json-values).)*"htkvctl (export [^"]*)"/
      .exec(stderr)![1]!
      .replace('NAME', 'orders')
      .split(' ');
    await importOf((await runCommand([...words, '-d', source])).stdout, [], target);
    await using db = await openApplication(target);
    expect(await (await db.collection('orders', options)).get(id)).toEqual(order);
  },
);
