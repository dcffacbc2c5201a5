/**
 * Proves that the programs of the README, the tutorial and the recipes print what their pages show, and
 * that each can be run again on the store that it has left.
 */

import { expect, test } from 'vitest';

import { blocksOf, readmeProgram, recipes, tutorialSteps } from './manual-programs.ts';
import { Project } from './manual-project.ts';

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
  expect(steps).toHaveLength(blocksOf('docs/start.md', 'ts').length);
  // The page has the reader run the first step twice.
  for (const [index, step] of [steps[0]!, ...steps].entries()) {
    expect(project.run(step)).toBe(step.prints.replace('run 1', `run ${index + 1}`));
  }

  project.htkvctl(blocksOf('docs/start.md', 'sh syntax').join(''));

  const whole = steps.at(-1)!;
  const restored = { ...whole, text: whole.text.replace('./tea-shop', './tea-shop-restored') };
  const prints = whole.prints.replace('run 1', 'run 7');
  expect([project.run(whole), project.run(restored)]).toEqual([prints, prints]);
});

test.for(recipes())('the recipe $name prints what its page shows, and runs again', (recipe) => {
  const project = new Project(recipe.libraries);
  const lines = (text: string): string[] =>
    recipe.isOrdered ? text.split('\n') : text.split('\n').toSorted();
  expect(recipe.text.match(/(?<= from ')(?!node:|hightower-kv\b)[^']+/g) ?? []).toEqual(recipe.libraries);
  expect(lines(project.run(recipe))).toEqual(lines(recipe.prints));
  expect(project.run(recipe)).not.toBe('');
});

/** Each case replaces the demonstration of a recipe, which begins with the text `from`. */
test.for([
  {
    name: 'cache-beside-a-database',
    does: 'tells an empty title from a missing row',
    from: 'for (let request',
    text: `await rename(1, ''); console.log([await titleOf(1), await titleOf(1), await titleOf(3), await titleOf(3)]); await cache.close();`,
    prints: `[ '', '', undefined, undefined ]`,
  },
  {
    name: 'import',
    does: 'reads the files of Windows, and rejects what it would misread',
    from: '// Sample data',
    text: String.raw`const header = 'sku,name,cents\r\n';
      const many = Array.from({ length: 1001 }, (_, sku) => sku + ',"Thé\r\nvert",1\r\n').join('');
      for (const content of ['\uFEFF' + header + many, header + 'a,Tea,', header + 'a,Tea,1.000']) {
        writeFileSync('case.csv', content);
        await load(csvRows('case.csv')).catch((error) => console.log(error.code ?? error.message.split(':')[0]));
      }
      await db.close();`,
    prints: '1001 read, 1001 in the collection\nrecord 1\nrecord 1',
  },
  {
    name: 'import',
    does: 'reads other encodings and wrapped records once the advice of its errors is followed',
    from: '// Sample data',
    text: String.raw`const csv = 'sku,name,cents\r\na,Thé €,1';
      const wrapped = '{"total":1,"items":[{"sku":"a","name":"Thé €","cents":1}]}';
      for (const [content, encoding] of [
        [Buffer.from(csv.replace('€', '\x80'), 'latin1'), 'windows-1252'],
        [Buffer.from('\uFEFF' + csv, 'utf16le'), 'utf-16le'],
        [Buffer.from(csv, 'utf16le'), 'utf-16le'],
      ] as const) {
        writeFileSync('case.csv', content);
        await load(csvRows('case.csv')).catch((error) => console.log(error.message.includes(encoding)));
        await load(csvRows('case.csv', ',', encoding));
        console.log((await products.get('a'))?.name);
      }
      writeFileSync('case.json', wrapped);
      await jsonRows('case.json').catch((error) => console.log(error.message.includes('pass the field')));
      await load(await jsonRows('case.json', 'items'));
      console.log((await products.get('a'))?.name);
      await db.close();`,
    prints: 'true\n1 read, 1 in the collection\nThé €\n'.repeat(4).trimEnd(),
  },
  {
    name: 'leader-election',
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
  expect(new Project(recipe.libraries).run(program)).toBe(`${prints}\n`);
});
