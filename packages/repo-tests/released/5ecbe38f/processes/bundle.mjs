/** Wrote `open.mjs.gz` with 5ecbe38f: its built `open` and everything that it loads, as one module. It never overwrites the file. */
import { packages, source } from '../lib/earlier.mjs';

import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';

const load = (path) => import(pathToFileURL(path).href);
const { rolldown } = await load(createRequire(join(source, 'package.json')).resolve('rolldown'));
const { licenceComment } = await load(join(source, 'packages/build/licences.ts'));

const bundle = await rolldown({
  input: join(packages.get('@htkv/open'), 'dist/index.js'),
  platform: 'node',
  external: ['@aws-sdk/client-s3'],
  // As in the published package, without the native addon of cbor-x.
  resolve: { conditionNames: ['built', 'node', 'import', 'default'], alias: { 'cbor-x': join(source, 'node_modules/cbor-x/index.js') } },
});
// Functions and classes keep their names, so that stack traces can be read.
const { output } = await bundle.generate({ codeSplitting: false, minify: { mangle: { toplevel: true, keepNames: true }, compress: false, codegen: { removeWhitespace: true } } });
const [{ code, moduleIds }] = output;
writeFileSync(new URL('open.mjs.gz', import.meta.url), gzipSync(licenceComment(moduleIds) + code, { level: 9 }), { flag: 'wx' });
