/**
 * Loads the installed packages in other ways than by a program for a supported Node: in a bundle, in Jest with its defaults, in a
 * process that has two copies of them, and in a Node that is too old.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { runBundle, writeProgram } from './bundled-program.ts';
import { installTools } from './install-tools.ts';
import type { NodeRuntime } from './node-runtimes.ts';
import { runCommand } from '../packages/repo-tests/runner/run-command.ts';

/** `project` has the packages; `names` are all of their entry points. Throws where one of the loaders fails. */
export function useLoaders(project: string, names: readonly string[], runtime: NodeRuntime): void {
  const tools = join(installTools('loaders'), 'node_modules');
  writeProgram(project);
  for (const format of ['cjs', 'esm']) {
    const bundle = join(project, format === 'cjs' ? 'bundle.cjs' : 'bundle.mjs');
    const options = ['main.js', '--bundle', '--platform=node', `--format=${format}`, `--outfile=${bundle}`];
    runCommand(process.execPath, [join(tools, 'esbuild/bin/esbuild'), ...options], { directory: project });
    runBundle(`esbuild, ${format}`, bundle, runtime);
  }
  useJest(project, join(tools, 'jest/bin/jest.js'));
  useTwoCopies(project, runtime);
  refuseOldNode(project, names, join(tools, 'node20/bin/node'));
}

function useJest(project: string, jest: string): void {
  const directory = join(project, 'jest');
  mkdirSync(directory);
  writeFileSync(join(directory, 'package.json'), JSON.stringify({ private: true }));
  writeFileSync(
    join(directory, 'packages.test.js'),
    `
    const { SingleNodeEngine } = require('@htkv/engine');
    const { XChaCha20Poly1305Encryptor } = require('@htkv/crypto');
    const { createArgon2AesGcmAuth } = require('@htkv/auth');

    test('packages that are modules are required', async () => {
      const engine = await SingleNodeEngine.open({ dataDir: __dirname + '/store' });
      await engine.put('greeting', 'hello');
      expect(engine.getString('greeting')).toBe('hello');
      const auth = createArgon2AesGcmAuth(engine, new Uint8Array(32));
      expect(await auth.createUser('alice', 'a long password')).toMatchObject({ username: 'alice' });
      await engine.close();
      const encryptor = new XChaCha20Poly1305Encryptor(new Uint8Array(32));
      const context = { record: 'user:1', field: 'note' };
      const note = new Uint8Array([1, 2, 3]);
      expect(encryptor.decrypt(encryptor.encrypt(note, context), context)).toEqual(note);
    });
    `,
  );
  runCommand(process.execPath, [jest], { directory });
}

/** Node gives one copy to `import` and `require`; where a tool makes two, they keep out of each other's way. */
function useTwoCopies(project: string, { path, environment }: NodeRuntime): void {
  writeFileSync(
    join(project, 'two-copies.js'),
    `
    import assert from 'node:assert/strict';
    import { createRequire } from 'node:module';
    import { createArgon2AesGcmAuth } from '@htkv/auth';
    import { SingleNodeEngine } from '@htkv/engine';

    const require = createRequire(import.meta.url);
    assert.equal(require('@htkv/engine').SingleNodeEngine, SingleNodeEngine);
    const other = require('./node_modules/@htkv/engine/dist/index.cjs').SingleNodeEngine;
    assert.notEqual(other, SingleNodeEngine);

    const engine = await other.open({ dataDir: 'two-copies' });
    await assert.rejects(SingleNodeEngine.open({ dataDir: 'two-copies' }), { code: 'STORAGE_LOCKED' });
    const auth = createArgon2AesGcmAuth(engine, new Uint8Array(32));
    await auth.createUser('alice', 'a long password');
    await assert.rejects(auth.createUser('alice', 'another password'), { code: 'AUTH_USERNAME_TAKEN' });
    await engine.close();
    await (await SingleNodeEngine.open({ dataDir: 'two-copies' })).close();
    `,
  );
  runCommand(path, ['two-copies.js'], { directory: project, environment });
}

/** Every way in says the same sentence, also where Node lacks what the packages import. */
function refuseOldNode(project: string, names: readonly string[], node: string): void {
  const version = runCommand(node, ['--version']).trim().slice(1);
  const sentence = `Hightower KV needs Node 22.12 or later, and this is Node ${version}`;
  writeFileSync(
    join(project, 'old-node.js'),
    `
    import { createRequire } from 'node:module';
    import { spawnSync } from 'node:child_process';

    const require = createRequire(import.meta.url);
    const refusals = new Set();
    const refuse = (error) => void refusals.add(error.message);
    for (const name of ${JSON.stringify(names)}) {
      await import(name).then(() => refusals.add(name + ' is imported'), refuse);
      try {
        require(name);
        refusals.add(name + ' is required');
      } catch (error) {
        refuse(error);
      }
    }
    const { status, stderr } = spawnSync(process.execPath, ['node_modules/.bin/htkvctl', '--help'], { encoding: 'utf8' });
    refusals.add(stderr.trim());
    console.log(status, [...refusals].join('; '));
    `,
  );
  const said = runCommand(node, ['old-node.js'], { directory: project }).trim();
  if (said !== `1 ${sentence}`) throw new Error(`expected "${sentence}", got "${said}"`);
}
