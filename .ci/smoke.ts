/**
 * Gate: the packages work for somebody who has never seen this repository. Installs the packed tarballs with plain
 * npm in an empty project, uses them by their names on every supported Node, and lets other tools load them.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installPacked, packAll } from './install-packed.ts';
import { useLoaders } from './loaders.ts';
import { nodeRuntimes, type NodeRuntime } from './node-runtimes.ts';
import type { PackedPackage } from './pack-packages.ts';
import { root, runCommand, runScript, runTool } from '../packages/repo-tests/runner/run-command.ts';

/** The types of Level take those of Node. */
const LEVEL = '@htkv/adapters/level';

await runScript(() => {
  const folder = mkdtempSync(join(tmpdir(), 'htkv-smoke-'));
  try {
    const tarballs = packAll(folder);
    const { packed } = tarballs;
    const runtimes = nodeRuntimes();
    const project = installPacked(tarballs, join(folder, 'project'), runtimes[0]!);
    for (const runtime of runtimes) {
      usePackages(project, runtime, packed);
      useBinary(project, runtime, packed);
      for (const store of ['store', 'shell-store']) rmSync(join(project, store), { recursive: true });
      console.log(`Node ${runtime.version}: imported, stored, read back and encrypted`);
    }
    const names = entryPoints(packed);
    checkTypes(
      project,
      names.filter((name) => name !== LEVEL),
      ['--types', ''],
    );
    checkTypes(project, [LEVEL], ['--types', 'node', '--typeRoots', join(root, 'node_modules/@types')]);
    console.log('The published types hold for a strict consumer without @types/node');
    useLoaders(project, names, runtimes[0]!);
    console.log(
      'Bundled by esbuild, required by Jest, and refused in one sentence by a Node that is too old',
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});

/** Imports every entry point of every package, finds deep paths closed, and stores something if there is an engine. */
function usePackages(
  project: string,
  { path, environment }: NodeRuntime,
  packed: readonly PackedPackage[],
): void {
  writeFileSync(
    join(project, 'thread.js'),
    `
    import { workerData } from 'node:worker_threads';
    import { SingleNodeEngine } from '@htkv/engine';

    const engine = SingleNodeEngine.attach(workerData);
    await engine.put('greeting', 'hello');
    await engine.close();
    `,
  );
  writeFileSync(
    join(project, 'use.js'),
    `
    import assert from 'node:assert/strict';
    import { once } from 'node:events';
    import { Worker } from 'node:worker_threads';

    for (const name of ${JSON.stringify(entryPoints(packed))}) {
      assert.match(import.meta.resolve(name), /\\/node_modules\\/.*\\/dist\\/.*\\.js$/);
      assert.notEqual(Object.keys(await import(name)).length, 0, name + ' exports nothing');
    }
    await assert.rejects(import('@htkv/base/dist/index.js'), { code: 'ERR_PACKAGE_PATH_NOT_EXPORTED' });

    const { SingleNodeEngine } = await import('@htkv/engine');
    const first = await SingleNodeEngine.open({ dataDir: 'store' });
    const thread = new Worker(new URL('thread.js', import.meta.url), { workerData: first.share() });
    assert.deepEqual(await once(thread, 'exit'), [0]);
    await first.close();
    const second = await SingleNodeEngine.open({ dataDir: 'store' });
    assert.equal(new TextDecoder().decode(second.get('greeting')), 'hello');
    assert.equal(second.get('missing'), undefined);
    await second.close();

    // The worker thread starts from what is packed.
    const { AesGcmEncryptor, Argon2SecretHasher, BcryptSecretHasher } = await import('@htkv/crypto');
    for (const hasher of [new Argon2SecretHasher(), new BcryptSecretHasher({ cost: 10 })]) {
      assert.equal(await hasher.verify('secret', await hasher.hash('secret')), true);
    }
    const encryptor = new AesGcmEncryptor(new Uint8Array(32));
    const context = { record: 'user:1', field: 'note' };
    const note = new TextEncoder().encode('note');
    assert.deepEqual(encryptor.decrypt(encryptor.encrypt(note, context), context), note);
    `,
  );
  runCommand(path, ['use.js'], { directory: project, environment });
}

/** Runs `htkvctl` as npm has linked it. */
function useBinary(project: string, { environment }: NodeRuntime, packed: readonly PackedPackage[]): void {
  const run = (...options: string[]): string =>
    runCommand('npx', ['--no-install', 'htkvctl', ...options], { directory: project, environment }).trim();
  const { version } = packed.find(({ manifest }) => manifest.name === 'htkvctl')!.manifest;
  const said = run('--version');
  if (!said.includes(version)) throw new Error(`htkvctl --version: expected ${version}, got ${said}`);
  run('put', '--data-dir', 'shell-store', 'greeting', 'hello');
  const value = run('get', '--data-dir', 'shell-store', 'greeting');
  if (value !== 'hello') throw new Error(`htkvctl get: expected hello, got ${value}`);
  // A password takes a thread of the binary, where Node cannot hash by itself.
  const adding = 'echo a long password | npx --no-install htkvctl user add --data-dir shell-store alice';
  const keyed = { ...environment, HTKV_MASTER_KEY: 'ab'.repeat(32) };
  const added = runCommand('sh', ['-c', adding], { directory: project, environment: keyed }).trim();
  if (run('list-users', 'shell-store') !== `alice (${added})`) throw new Error('htkvctl user add: no user');
}

/** Compiles a program that imports the entry points `names`, with every check on and declarations looked into. */
function checkTypes(project: string, names: readonly string[], types: readonly string[]): void {
  const imports = names.map((name, index) => `export * as entry${index} from '${name}';\n`);
  writeFileSync(join(project, 'consumer.ts'), imports.join(''));
  const flags = ['--noEmit', '--strict', '--exactOptionalPropertyTypes', '--module', 'nodenext', ...types];
  const platform = ['--target', 'es2024', '--lib', 'es2024,dom'];
  runTool('typescript/bin/tsc', [...flags, ...platform, 'consumer.ts'], { directory: project });
}

function entryPoints(packed: readonly PackedPackage[]): string[] {
  return packed.flatMap(({ manifest }) =>
    Object.keys(manifest.exports ?? {}).map((key) => `${manifest.name}${key.slice(1)}`),
  );
}
