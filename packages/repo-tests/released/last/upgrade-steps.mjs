/** Decides whether a difference from the last release has an upgrade step. The README states the rule. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { source } from '../lib/source.mjs';

/** The words in backticks of all upgrade steps after `version`. */
export function namedInSteps(version, changelog = read('CHANGELOG.md'), changesets = globSync('.changeset/*.md', { cwd: source, exclude: ['**/README.md'] }).map(read)) {
  const end = changelog.indexOf(`\n## ${version}\n`);
  assert.ok(end >= 0, `CHANGELOG.md has no section for ${version}`);
  const later = changelog.slice(0, end);
  // A list that follows the paragraph belongs to the step.
  const paragraphs = [later, ...changesets].flatMap((text) => text.match(/\*\*When you upgrade:\*\*[^]*?(?=\n\n(?! *(?:[-|]|\d+\.) )|$)/g) ?? []);
  const sections = later.match(/\n### Required actions\n[^]*?(?=\n#{2,3} |$)/g) ?? [];
  const spans = [...paragraphs, ...sections].flatMap((step) => step.match(/`[^`]+`/g) ?? []);
  return new Set(spans.flatMap((span) => span.split(/[\s`=?]+/)));
}

/** Returns a function that throws for a difference unless a step has its `name`. */
export function requireSteps(version) {
  const named = namedInSteps(version);
  return (name, difference) => {
    const remedy = `Undo this difference from ${version}, or give it an upgrade step: a changeset with a paragraph that begins "**When you upgrade:**" and has \`${name}\` in backticks, alone or as a word of a longer span. "Required actions" of a later release in CHANGELOG.md count too.`;
    assert.ok(named.has(name), `${remedy}\n${difference}`);
    console.log(`has an upgrade step: ${name}: ${difference.split('\n')[0]}`);
  };
}

const read = (path) => readFileSync(join(source, path), 'utf8');
