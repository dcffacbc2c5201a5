/** Proves that `/openapi.json` is a valid description, and has what a client has to know of every route. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { createArgon2AesGcmAuth } from '@htkv/auth';
import { MemoryLog } from '@htkv/cluster/testing';
import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { serveStore } from '@htkv/server';
import { Validator } from '@seriousme/openapi-schema-validator';
import { expect, test } from 'vitest';

import { servedNode } from './cluster/served-cluster.ts';
import { freshDirectory } from './fresh-directory.ts';
import { request } from './request.ts';

interface Operation {
  readonly summary?: string;
  readonly tags?: readonly string[];
  readonly parameters?: readonly {
    readonly name: string;
    readonly in: string;
    readonly required?: boolean;
  }[];
  readonly requestBody?: object;
  readonly responses: Readonly<Record<string, { readonly description: string }>>;
}

interface Description {
  readonly openapi: string;
  readonly info: { readonly version: string };
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
}

test('the description is valid OpenAPI 3.1, and has every route with its responses', async () => {
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory() });
  const auth = createArgon2AesGcmAuth(store, new Uint8Array(32));
  const namespaces = await StorageManager.open({ store });
  const options = { port: 0, logLevel: 'silent', version: '4.5.6' } as const;
  await using server = await serveStore({ ...options, store, auth, namespaces });
  const { json } = await request(`${server.url}/openapi.json`);
  expect(await new Validator().validate(json as Record<string, unknown>)).toEqual({ valid: true });

  const { openapi, info, paths: ofServer } = json as Description;
  const node = await servedNode(new MemoryLog(), 'a');
  const paths = { ...((await node.send('GET /openapi.json')).json as Description).paths, ...ofServer };
  expect([openapi, info.version]).toEqual(['3.1.0', '4.5.6']);
  for (const [path, operations] of Object.entries(paths)) {
    for (const [method, { summary, tags, parameters = [], requestBody, responses }] of Object.entries(
      operations,
    )) {
      const place = `${method} ${path}`;
      expect(summary, place).toMatch(/\w/);
      expect(tags, place).toHaveLength(1);
      expect(
        Object.keys(responses).some((status) => status.startsWith('2')),
        place,
      ).toBe(true);
      expect(
        Object.values(responses).map((each) => each.description),
        place,
      ).not.toContain('Default Response');
      expect(requestBody !== undefined, place).toBe(
        /^(put|patch)$/.test(method) ||
          /^post (\/ns\/\{namespace\})?\/(batch|read|import|entries|counters|admin\/users)/.test(place),
      );
      const named = Array.from(path.matchAll(/\{(\w+)\}/g), ([, name]) => name);
      expect(
        parameters.filter((each) => each.in === 'path').map(({ name }) => name),
        place,
      ).toEqual(named);
    }
  }
  const text = JSON.stringify(json);
  const ids = JSON.stringify(paths).match(/"operationId":"\w+"/g) ?? [];
  expect([ids.length, text.includes('"items":[')]).toEqual([new Set(ids).size, false]);
  expect(paths['/values/{key}']!['put']).toMatchObject({
    operationId: 'putValue',
    parameters: expect.arrayContaining([
      expect.objectContaining({ in: 'header', name: 'If-Match' }),
    ]) as unknown,
    responses: {
      201: { headers: { ETag: {} } },
      503: { headers: { 'Retry-After': {} } },
      507: { content: { 'application/json': { schema: { $ref: '#/components/schemas/Failure' } } } },
    },
  });
  const described = Object.entries(paths).flatMap(([path, operations]) =>
    Object.keys(operations).map((method) => `${method} ${path}`),
  );
  expect(ids).toHaveLength(described.length);
  expect(described.toSorted()).toEqual(routesOfSources().toSorted());
});

/** What the sources of the routes declare. */
function routesOfSources(): string[] {
  const directory = join(import.meta.dirname, '../src/routes');
  // Declared in a loop.
  const ofHealth = ['get /health', 'get /health/ready'];
  const others = globSync('*-routes.ts', { cwd: directory }).flatMap((name) => {
    const source = readFileSync(join(directory, name), 'utf8');
    const routes = Array.from(source.matchAll(/method: '(\w+)',\s+url: '([^']+)'/g), ([, method, url]) => {
      const path = url!.replace('*', '{key}').replaceAll(/:(\w+)/g, '{$1}');
      return [method!.toLowerCase(), path] as const;
    });
    const isForData = /^(kv|value|counter|range|snapshot|tree|batch|watch|transfer)-/.test(name);
    return routes.flatMap(([method, path]) =>
      isForData && !path.startsWith('/admin/')
        ? [`${method} ${path}`, `${method} /ns/{namespace}${path}`]
        : [`${method} ${path}`],
    );
  });
  return [...ofHealth, ...others];
}

test('a server that is given no version reports that of the package', async () => {
  const manifest = readFileSync(new URL('../package.json', import.meta.url), 'utf8');
  const { version } = JSON.parse(manifest) as { version: string };
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory() });
  await using server = await serveStore({ store, port: 0, logLevel: 'silent' });
  expect((await request(`${server.url}/health`)).json).toMatchObject({ version });
  expect((await request(`${server.url}/openapi.json`)).json).toMatchObject({ info: { version } });
});
