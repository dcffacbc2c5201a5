/**
 * Proves that the programs of the README, the tutorial and the recipes print what their pages show, in a project that has
 * nothing but our packages, and that each can be run again on the store that it has left.
 */

import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { blocksOf, forWorkspace, readmeProgram, recipes, tutorialSteps } from './manual-programs.ts';
import { root } from './repository.ts';

class Project {
  readonly #directory = freshDirectory();

  constructor() {
    mkdirSync(join(this.#directory, 'node_modules'));
    symlinkSync(join(root, 'packages'), join(this.#directory, 'node_modules/@htkv'), 'junction');
  }

  run({ name, text }: { readonly name: string; readonly text: string }): string {
    writeFileSync(join(this.#directory, name), forWorkspace(text));
    return this.node(name);
  }

  node(...words: string[]): string {
    const options = ['--conditions=built', '--disable-warning=ExperimentalWarning'];
    return execFileSync(process.execPath, [...options, ...words], {
      cwd: this.#directory,
      encoding: 'utf8',
      stdio: 'pipe',
      env: { ...process.env, FORCE_COLOR: '0', HTKV_CONFIG: '' },
    });
  }
}

test('the program of the README prints what its comments say, twice', () => {
  const project = new Project();
  const program = { name: 'app.mjs', text: readmeProgram() };
  const prints = Array.from(program.text.matchAll(/^console\.log.* \/\/ (.*\n)/gm), ([, line]) => line).join(
    '',
  );
  expect([project.run(program), project.run(program)]).toEqual([prints, prints]);
});

test('the tutorial prints what it shows after each step, its backup restores, and it runs again', () => {
  const project = new Project();
  const steps = tutorialSteps();
  expect(steps).toHaveLength(blocksOf('docs/start.md', 'js').length);
  // The page has the reader run the first step twice.
  for (const [index, step] of [steps[0]!, ...steps].entries()) {
    expect(project.run(step)).toBe(step.prints.replace('run 1', `run ${index + 1}`));
  }

  const commands = blocksOf('docs/start.md', 'sh syntax').join('').trim().split('\n');
  const htkvctl = join(root, 'apps/htkvctl/dist/bin.js');
  for (const line of commands) project.node(htkvctl, ...line.replace('npx htkvctl ', '').split(' '));

  const whole = steps.at(-1)!;
  const restored = { ...whole, text: whole.text.replace('./tea-shop', './tea-shop-restored') };
  const prints = whole.prints.replace('run 1', 'run 7');
  expect([project.run(whole), project.run(restored)]).toEqual([prints, prints]);
});

test.for(recipes())('the recipe $name prints what its page shows, and runs again', (recipe) => {
  const project = new Project();
  const lines = (text: string): string[] =>
    recipe.isOrdered ? text.split('\n') : text.split('\n').toSorted();
  expect(recipe.text).not.toMatch(/ from '(?!node:|hightower-kv\b)/);
  expect(lines(project.run(recipe))).toEqual(lines(recipe.prints));
  expect(project.run(recipe)).not.toBe('');
});

/** Each case replaces the demonstration of a recipe, which begins with the text `from`. */
test.for([
  {
    name: 'cache-beside-a-database',
    does: 'tells an empty title from a missing row',
    from: 'for (let request',
    text: `rename(1, ''); console.log([titleOf(1), titleOf(1), titleOf(3), titleOf(3)]); await store.close();`,
    prints: `[ '', '', undefined, undefined ]`,
  },
  {
    name: 'scheduled-jobs',
    does: 'sleeps without a job, and with one that is due in a month',
    from: 'await Promise.all([add',
    text: `const sleeps = [];
      const setTimeout = (wake, ms) => { sleeps.push(ms); setImmediate(wake); };
      await nextChance(); await add('later', 30 * 86_400_000); await nextChance();
      console.log(sleeps); await db.close();`,
    prints: '[ 1000, 1000 ]',
  },
  {
    name: 'service-registration',
    does: 'registers again after a loss, and keeps services apart',
    from: 'const withdrawFirst',
    text: `const withdrawals = [await register('api', 'a', 'one'), await register('api/v2', 'b', 'two')];
      const changes = db.store.watch({ key: 'locks/api/a' });
      await db.store.delete('locks/api/a');
      for await (const _ of changes) if (await db.store.has('locks/api/a')) break;
      console.log(await addressesOf('api'));
      for (const withdraw of withdrawals) await withdraw();
      await db.close();`,
    prints: `[ 'one' ]`,
  },
  {
    name: 'tenants',
    does: 'takes two first requests of a tenant at once',
    from: 'for (const tenant of',
    text: `const both = await Promise.all([tenantOf('new', 'free'), tenantOf('new', 'free')]);
      console.log(both.map(({ name }) => name)); await storage.close();`,
    prints: `[ 'new', 'new' ]`,
  },
])('the recipe $name $does', ({ name, from, text, prints }) => {
  const recipe = recipes().find((each) => each.name === `${name}.mts`)!;
  expect(recipe.text).toContain(from);
  const program = { name: recipe.name, text: recipe.text.slice(0, recipe.text.indexOf(from)) + text };
  expect(new Project().run(program)).toBe(`${prints}\n`);
});
