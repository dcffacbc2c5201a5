/** Replaces `interfaces.json`, `examples.json`, `open.mjs.gz` and `cluster.mjs.gz` with those of the built release that HTKV_SRC names. */
import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';

import { readJson, writeJson } from '../lib/checks.mjs';
import { packages, source } from '../lib/source.mjs';
import { runProgram, runSteps } from './examples.mjs';
import { readInterfaces } from './interfaces.mjs';

const load = (path) => import(pathToFileURL(path).href);
const here = (name) => new URL(name, import.meta.url);
const { version } = readJson(join(source, 'package.json'));

async function freezeInterfaces() {
  const { names, routes } = await readInterfaces();
  const withoutProse = (name, part) => (typeof part === 'string' && ['description', 'summary'].includes(name) ? undefined : part);
  const lines = Object.entries(routes).map(([path, methods]) => `"${path}":${JSON.stringify(methods, withoutProse)}`);
  writeFileSync(here('interfaces.json'), `{"version":"${version}",\n"names":${JSON.stringify(names, undefined, 1)},\n"routes":{\n${lines.join(',\n')}\n}}\n`);
}

function commandsOf(text) {
  return Array.from(text.matchAll(/^( *)```(sh|console)\n([^]*?)^\1```$/gm)).flatMap(([, indent, kind, body]) => {
    const lines = body.replaceAll(new RegExp(`^${indent}`, 'gm'), '');
    return kind === 'sh' ? [lines] : lines.match(/(?<=^\$ )(?:.*\\\n)*.*/gm);
  });
}

async function freezeExamples() {
  const { blocksOf, tutorialSteps } = await load(join(source, 'packages/repo-tests/tidy/manual-programs.ts'));
  const examples = [];
  for (const page of globSync(['README.md', 'docs/**/*.md', '{packages,apps}/*/README.md'], { cwd: source, exclude: ['docs/{develop,internals}/**'] }).sort()) {
    const text = readFileSync(join(source, page), 'utf8');
    // The tutorial's blocks are fragments of one program.
    for (const program of page === 'docs/start.md' ? [tutorialSteps().at(-1).text] : blocksOf(page, 'ts')) {
      const { status, stdout, stderr } = runProgram(program);
      assert.equal(status, 0, `${page}: ${stderr}`);
      // Only the lines that the page shows, in a comment or as output.
      const shown = [...(program.match(/(?<= \/\/ ).*/g) ?? []), ...blocksOf(page, 'text').join('').split('\n')];
      examples.push({ page, program, prints: stdout.split('\n').filter((line) => line !== '' && shown.includes(line)) });
    }
    const commands = commandsOf(text);
    if (commands.some((command) => /htkvctl|htkv-server|curl/.test(command)))
      examples.push({ page, steps: runSteps(commands).map(({ status }, index) => ({ command: commands[index], status })) });
  }
  writeJson(here('examples.json'), { version, examples });
}

/** A package of the release and everything that it loads, as one module. */
async function freezeBundle(name) {
  const { rolldown } = await load(createRequire(join(source, 'package.json')).resolve('rolldown'));
  const { licenceComment } = await load(join(source, 'packages/build/licences.ts'));
  const bundle = await rolldown({
    input: join(packages.get(`@htkv/${name}`), 'dist/index.js'),
    platform: 'node',
    external: ['@aws-sdk/client-s3', 'pg'],
    // As in the published package, without the native addon of cbor-x.
    resolve: { conditionNames: ['built', 'node', 'import', 'default'], alias: { 'cbor-x': join(source, 'node_modules/cbor-x/index.js') } },
  });
  // Functions and classes keep their names, so that stack traces can be read.
  const { output } = await bundle.generate({ codeSplitting: false, minify: { mangle: { toplevel: true, keepNames: true }, compress: false, codegen: { removeWhitespace: true } } });
  const [{ code, moduleIds }] = output;
  writeFileSync(here(`${name}.mjs.gz`), gzipSync(licenceComment(moduleIds) + code, { level: 9 }));
}

await freezeInterfaces();
await freezeBundle('open');
await freezeBundle('cluster');
await freezeExamples();
