/**
 * Proves that no public call of the packages around the engine drops an option without a word. It walks their exports and
 * the objects that these make, reads the parameters of each function, and passes an unknown option wherever options go: the
 * call has to refuse it by name, or warn of it. A new class, function or kind of parameter fails until it is entered here.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { afterAll, expect, test, vi } from 'vitest';

import { HtkvKeyv } from '../../adapters/src/keyv/index.ts';
import { HtkvLevel } from '../../adapters/src/level/index.ts';
import { htkvDriver } from '../../adapters/src/unstorage/index.ts';
import { HttpStore } from '../../client/src/index.ts';
import { prefixed, SingleNodeEngine } from '../../engine/src/index.ts';
import { StorageManager } from '../../namespaces/src/index.ts';
import { ShardedStore } from '../../sharding/src/index.ts';
import { TieredStore } from '../../tiering/src/index.ts';
import { MemoryObjects } from '../../tiering/src/testing/index.ts';
import { workspacePackages } from './repository.ts';

type Call = (...args: unknown[]) => unknown;

const PACKAGES = /^packages\/(adapters|client|namespaces|sharding|tiering)$/;
const OPTIONS = /^(\w*[oO]ptions|range|config|changes|limits|autosave)$/;

const directory = mkdtempSync(join(tmpdir(), 'htkv-options-'));
const engine = await SingleNodeEngine.open({ dataDir: join(directory, 'data'), workerThreads: 0 });
const objects = new MemoryObjects();
const storage = await StorageManager.open({
  dataDir: join(directory, 'namespaces'),
  engine: { workerThreads: 0 },
  snapshotDir: directory,
});
const namespace = await storage.createNamespace('kept', { shardCount: 1 });
const sharded = await ShardedStore.open([prefixed(engine, 'shard/')]);
const snapshot = sharded.snapshot();
const tiered = await TieredStore.open(prefixed(engine, 'tier/'), { objects, intervalMs: 0 });
const fetch = async (): Promise<Response> => Response.json({}, { status: 400 });
const level = new HtkvLevel(prefixed(engine, 'level/'));
await level.open();

const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
afterAll(async () => {
  warn.mockRestore();
  snapshot[Symbol.dispose]();
  for (const each of [level, tiered, sharded, storage, engine]) await each.close();
  rmSync(directory, { recursive: true });
});

/** An object of each exported class, and those that only other calls make. */
const INSTANCES: Readonly<Record<string, object>> = {
  HtkvKeyv: new HtkvKeyv(engine),
  HtkvLevel: level,
  HttpStore: new HttpStore('https://kv.invalid', { fetch }),
  MemoryObjects: objects,
  Namespace: namespace,
  ShardedSnapshot: snapshot,
  ShardedStore: sharded,
  StorageManager: storage,
  TieredStore: tiered,
  driver: htkvDriver({ store: prefixed(engine, 'driver/') }),
  'namespace.store': namespace.store,
  'sharded.system': sharded.system('trial'),
  tier: tiered.tier,
};

/** A valid argument for each parameter that is no options, by its name. */
const ARGUMENTS: Readonly<Record<string, unknown>> = {
  key: 'k',
  value: '1',
  keys: ['k'],
  entries: [],
  items: [],
  operations: [],
  commands: [],
  given: [],
  command: { type: 'delete', key: 'k' },
  by: 1,
  change: () => '1',
  body: () => {},
  base: '',
  mode: 'bestEffort',
  name: 'app',
  id: 'id',
  filename: 'file',
  path: join(directory, 'backup'),
  shardCount: 2,
  maxKeys: 0,
  maxValueSize: 0,
  store: engine,
  source: engine,
  stores: [],
  url: 'https://kv.invalid',
};

/** Parameters of calls that have no options. */
const PLAIN = new Set(
  [
    '_name after ageMs bytes count error event handle index length listener layout namespace offset prefix signal',
    'shard context target ttl views watcher',
  ].flatMap((line) => line.split(' ')),
);

/** Calls whose options no program passes: private constructors, and what `abstract-level` alone calls so. */
const INTERNAL = new Set([
  'new StorageManager',
  'new ShardedStore',
  'new TieredStore',
  'HtkvLevel._snapshot',
]);

/** Where users of other libraries expect options, although these calls declare none. */
const UNDECLARED = /^(Namespace\.|StorageManager\.(load|save|create|delete|listN|stats))/;

/** What a call needs among its options before it looks at the others. */
const REQUIRED: Readonly<Record<string, object>> = { 'TieredStore.open': { objects } };

const exported = new Map<string, Call>();
for (const { directory: folder, manifest } of workspacePackages().filter((each) =>
  PACKAGES.test(each.directory),
)) {
  for (const [path, entry] of Object.entries(manifest.exports ?? {})) {
    if (path === './internal') continue;
    const module = (await import(join(import.meta.dirname, '../../..', folder, entry.default))) as object;
    for (const value of Object.values(module) as Call[]) exported.set(value.name, value);
  }
}

const isClass = (call: Call): boolean => /^class\b/.test(String(call));

/** Without those of `abstract-level`, which hand their options to the methods that begin with `_`. */
function methodsOf(owner: object): Map<string, Call> {
  const methods = new Map<string, Call>();
  for (let at = owner; Object.getPrototypeOf(at) !== null; at = Object.getPrototypeOf(at) as object) {
    if (at === Function.prototype || [Reflect.get(at, 'name'), at.constructor.name].includes('AbstractLevel'))
      break;
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(at))) {
      if (typeof value === 'function' && name !== 'constructor' && !methods.has(name))
        methods.set(name, value as Call);
    }
  }
  return methods;
}

function parametersOf(call: Call): string[] {
  const list = (isClass(call) ? /constructor\(([^)]*)\)/ : /\(([^)]*)\)/).exec(String(call))?.[1] ?? '';
  return list
    .split(',')
    .map((each) => each.split('=')[0]!.trim())
    .filter((each) => each !== '');
}

const calls: [name: string, parameters: string[], run: Call][] = [];
for (const [name, call] of exported) {
  if (isClass(call))
    calls.push([`new ${name}`, parametersOf(call), (...args) => Reflect.construct(call, args)]);
  else calls.push([name, parametersOf(call), call]);
}
for (const [owner, object] of [...exported, ...Object.entries(INSTANCES)]) {
  for (const [name, call] of methodsOf(object))
    calls.push([`${owner}.${name}`, parametersOf(call), call.bind(object)]);
}
const publicCalls = calls.filter(([name]) => !INTERNAL.has(name));

test('each exported class has an object here, and each parameter is known to be options or not', () => {
  expect([...exported].filter(([name, call]) => isClass(call) && !(name in INSTANCES))).toEqual([]);
  const unknown = publicCalls.flatMap(([name, parameters]) =>
    parameters
      .filter((each) => !OPTIONS.test(each) && !(each in ARGUMENTS) && !PLAIN.has(each))
      .map((each) => `${name}: ${each}`),
  );
  expect(unknown).toEqual([]);
});

/** Passes the option that `optionOf` names to each parameter for options, and yields the error, or ''. */
async function* trials(
  optionOf: (count: number) => string,
): AsyncGenerator<{ place: string; option: string; error: string }> {
  let count = 0;
  for (const [name, declared, run] of publicCalls) {
    const hasMore = UNDECLARED.test(name) && !declared.some((each) => OPTIONS.test(each));
    const parameters = hasMore ? [...declared, 'options'] : declared;
    for (const tried of parameters.filter((each) => OPTIONS.test(each))) {
      const option = optionOf((count += 1));
      const args = parameters.map((each) =>
        each === tried ? { ...REQUIRED[name], [option]: true } : ARGUMENTS[each],
      );
      const attempt = async (): Promise<unknown> => {
        const result = await run(...args);
        // An iterator of Level looks at its options when it is read.
        return name === 'HtkvLevel._iterator' ? (result as { all: Call }).all() : result;
      };
      const error = await attempt().then(() => '', String);
      yield { place: `${name}: ${tried}`, option, error };
    }
  }
  expect(count).toBeGreaterThan(100);
}

test('each call that takes options refuses an unknown one, or warns of it', async () => {
  const silent: string[] = [];
  for await (const { place, option, error } of trials((count) => `surprise${count}x`)) {
    if (![error, ...warn.mock.calls.map(String)].some((message) => message.includes(option))) {
      silent.push(`${place} ${error}`);
    }
  }
  expect(silent).toEqual([]);
});

test.for(['readOnly', 'keyPrefix'])('each call refuses %s, which none of them honours', async (option) => {
  const accepted: string[] = [];
  for await (const { place, error } of trials(() => option)) {
    if (!error.includes(option)) accepted.push(`${place} ${error}`);
  }
  expect(accepted).toEqual([]);
});

test('the advice for a namespace of a server is its URL', () => {
  expect(() => new HttpStore('https://kv.invalid', { namespace: 'app' } as object)).toThrow('/ns/<name>');
});
