/** Runs one scenario of `pods.release.test.ts`, inside its namespaces and in an empty directory. */
import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { HttpStore } from '@htkv/client';
import { jitter, until } from '@htkv/development/real-time';

import { htkvctl } from '../../htkvctl.ts';
import { Kubernetes } from './kubernetes.ts';

const [scenario = '', current = '', released = ''] = process.argv.slice(2);
const NODES = ['htkv-0', 'htkv-1', 'htkv-2'];
/** Long enough to be sharded. */
const valueOf = (key: string): string => key.padEnd(300, '.');

const kubernetes = new Kubernetes();
const { pods, secret } = kubernetes;
const acknowledged = Array.from({ length: 5_000 }, (_, index) => `order/${index}`);
let token = '';

const SCENARIOS: Record<string, () => Promise<void>> = {
  async operate() {
    await deploy(current);
    await underWrites(async () => {
      await kubernetes.run('kubectl rollout restart statefulset htkv');
      await kubernetes.run('kubectl rollout restart statefulset htkv-log');
      await scale(5);
      await until(async () =>
        /^(\S+\trunning\t\d+\t[1-9]\d*\n){5}$/.test(await control('cluster', 'status')),
      );
      await scale(3);
      for (const node of ['htkv-3', 'htkv-4']) await control('cluster', 'remove', node);
      await until(async () => /^(\S+\trunning\t\d+\t0\n){3}$/.test(await control('cluster', 'status')));
      await scale(5);
    });
  },

  async passwords() {
    await deploy(current);
    await underWrites(async () => {
      Object.assign(secret, { 'log-password': 'a"b\\c $d\n', 'route-password': 'q3/8K+w@ %"#?\\ä=' });
      await follow('Change the passwords of the log');
    });
  },

  async restore() {
    await deploy(current);
    await control('backup', 'cluster.backup');
    await connect(NODES).put('order/after the backup', '');
    // The worst order: the pod with the data starts after the empty ones have looked for a log.
    kubernetes.beforeCreate = async (name) => {
      if (name !== 'htkv-0') return;
      for (const empty of NODES.slice(1)) {
        await until(() => /no log yet|no API key/.test(pods.get(empty)?.output ?? ''));
        assert.match(pods.get(empty)!.output, /no log yet/);
        assert.equal(await pods.get(empty)!.passes('readinessProbe'), false);
      }
    };
    await follow('Restore');
    await checkContents();
    await pods
      .get('htkv-1')!
      .exec(['node', 'dist/htkvctl.js', 'get', '-d', '/data/store', 'order/after the backup']);
    kubernetes.beforeCreate = () => {};
    await underWrites(() => kubernetes.run('kubectl rollout restart statefulset htkv'));
  },

  async upgrade() {
    await deploy(released);
    assert.match(
      await kubernetes.run('kubectl exec htkv-0 -- node dist/htkv-server.js --version'),
      /0\.9\.0/,
    );
    await underWrites(() => apply(current));
    for (const { options } of pods.values()) assert.equal(options.app, join(current, 'app'));
  },
};

await SCENARIOS[scenario]!();
process.exit();

/** Applies the manifests of a built checkout, with its image. */
async function apply(checkout: string): Promise<void> {
  cpSync(join(checkout, 'k8s'), 'k8s', { recursive: true });
  kubernetes.app = join(checkout, 'app');
  await kubernetes.run('kubectl apply -k k8s/');
}

async function deploy(checkout: string): Promise<void> {
  Object.assign(secret, { 'master-key': '07'.repeat(32), 'log-password': '1e5', 'route-password': '2e5' });
  await apply(checkout);
  for (const pod of pods.values()) await until(() => pod.passes('livenessProbe'));
  for (const pod of kubernetes.podsOf('htkv')) assert.equal(await pod.passes('readinessProbe'), false);
  token = await kubernetes.run('kubectl exec htkv-0 -- node dist/htkv-server.js init');
  for (const pod of pods.values()) await pod.ready();
  await connect(NODES).putMany(acknowledged.map((key) => [key, valueOf(key)]));
}

async function scale(count: number): Promise<void> {
  await kubernetes.run(`kubectl scale statefulset htkv --replicas=${count}`);
  await kubernetes.run('kubectl rollout status statefulset htkv');
}

/** Runs the commands of a section of the manual, and applies its diff to `nodes.yaml`. */
async function follow(heading: string): Promise<void> {
  const page = readFileSync(join(current, 'docs/operate/kubernetes.md'), 'utf8');
  const section = page.split(/^## /m).find((text) => text.startsWith(`${heading}\n`))!;
  for (const [, language, block = ''] of section.matchAll(/```(sh syntax|diff)\n([^]*?)```/g)) {
    const lines = block.trim().split(/\n */);
    if (language === 'diff') {
      const marked = (sign: string): string =>
        lines.flatMap((line) => (line.startsWith(sign) ? `${line.slice(1)}\n` : [])).join('');
      writeFileSync(
        'k8s/nodes.yaml',
        readFileSync('k8s/nodes.yaml', 'utf8').replace(marked('-'), marked('+')),
      );
    } else
      for (const line of lines)
        await kubernetes.run(line.replace(/ &&$/, '').replace('-- htkvctl', '-- node dist/htkvctl.js'));
  }
}

/** Checks that each write during `change` succeeds, is applied once, and reaches a watch once. */
async function underWrites(change: () => Promise<unknown>): Promise<void> {
  await using watcher = connect(NODES);
  const watch = watcher.watch({ key: 'count' });
  const counts = [await watcher.increment('count')];
  const watched: number[] = [];
  void (async () => {
    for await (const each of watch)
      if (each.type === 'set') watched.push(Number(Buffer.from(each.value).toString()));
  })();
  let isOver = false;
  const writers = NODES.map(async (node, index) => {
    while (!isOver) {
      // A new client each time, so that writes return to a node that has been replaced.
      await using store = connect([...NODES.slice(index), ...NODES.slice(0, index)]);
      const count = await store.increment('count');
      const key = `order/${node}/${count}`;
      assert.equal(await store.put(key, valueOf(key), { ifAbsent: true }), 'applied');
      counts.push(count);
      acknowledged.push(key);
      await jitter(200);
    }
  });
  kubernetes.afterReplace = () => {
    const before = counts.length;
    return until(() => counts.length > before + 5);
  };
  await change();
  await kubernetes.afterReplace();
  isOver = true;
  await Promise.all(writers);
  counts.push(await watcher.increment('count'));
  await until(() => watched.at(-1) === counts.at(-1));
  const expected = counts.map((_, index) => index + 1);
  assert.deepEqual(
    counts.toSorted((left, right) => left - right),
    expected,
  );
  assert.deepEqual(watched, expected);
  await checkContents();
}

async function checkContents(): Promise<void> {
  for (const { options } of kubernetes.podsOf('htkv')) {
    const entries = await connect([options.name]).entries({ prefix: 'order/' }).toArray();
    assert.deepEqual(
      entries.map((entry) => entry.map((bytes) => Buffer.from(bytes).toString())),
      acknowledged.toSorted().map((key) => [key, valueOf(key)]),
    );
  }
  process.stdout.write(`every node has all ${acknowledged.length} keys\n`);
}

/** A client that looks up the current address of a pod for each request. */
function connect(nodes: readonly string[]): HttpStore {
  return new HttpStore(
    nodes.map((node) => `http://${node}:8080`),
    {
      token,
      timeoutMs: 500_000,
      fetch: async (input, init) => {
        const url = new URL(new Request(input).url);
        const pod = pods.get(url.hostname);
        if (pod === undefined) throw new Error(`there is no pod ${url.hostname}`);
        url.hostname = pod.address;
        return fetch(url, init);
      },
    },
  );
}

async function control(...words: string[]): Promise<string> {
  const url = `http://${pods.get('htkv-0')!.address}:8080`;
  const { code, stdout, stderr } = await htkvctl([...words, '--url', url], { env: { HTKV_TOKEN: token } });
  assert.equal(code, 0, stderr);
  return stdout;
}
