/** `check-examples.mjs [programs | shell | PAGE ...]`: every example of the last release's manual still works, or has an upgrade step. */
import { finish, holds, readJson } from '../lib/checks.mjs';
import { differenceOf } from './examples.mjs';
import { requireSteps } from './upgrade-steps.mjs';

const { version, examples } = readJson(new URL('examples.json', import.meta.url));
const [asked, requireStep] = [process.argv.slice(2), requireSteps(version)];

for (const example of examples) {
  const { page, program } = example;
  if (asked.length > 0 && !asked.includes(page) && !asked.includes(program === undefined ? 'shell' : 'programs')) continue;
  await holds(page, () => {
    const difference = differenceOf(example);
    if (difference !== undefined) requireStep(page, difference);
  });
}
finish();
