/** Has written `surface.json`, `openapi.json` and `declarations.json.gz`, with f87adfe. It replaces none of them. */
import '../../5900646/lib/resolve.mjs';

import { writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { gzipSync } from 'node:zlib';

import { readJson } from '../../5900646/lib/checks.mjs';
import { declarationsOfCheckout, pathInFirst } from '../../5900646/lib/first.mjs';

const { readServer, readSurface } = await import('../../5900646/api/read-surface.mjs');

const [first, second] = ['api/surface.json', '5900646/api/surface.json'].map((path) => readJson(pathInFirst(path)));
const surface = await readSurface();

/** Those of `now` that were not there in the same words. */
const news = (now, then = {}) => Object.entries(now).filter(([name, item]) => !isDeepStrictEqual(item, then[name]));
const nameAndKind = ([name, { kind, takes, isValue }]) => [name, { kind, takes, isValue }];

const frozen = {
  ...surface,
  exports: Object.fromEntries(
    Object.entries(surface.exports)
      .filter(([entry]) => !entry.endsWith('/internal'))
      .map(([entry, all]) => [entry, Object.fromEntries(news(all, first.exports[entry]).map(nameAndKind))]),
  ),
  errorCodes: surface.errorCodes.filter((code) => ![...first.errorCodes, ...second.errorCodes].includes(code)),
  htkvctl: Object.fromEntries(
    Object.entries(surface.htkvctl)
      .map(([command, { options }]) => [command, Object.fromEntries(news(options, { ...first.htkvctl[command]?.options, ...second.htkvctl[command] }))])
      .filter(([, options]) => Object.keys(options).length > 0),
  ),
};

const { openapi } = await readServer();
/** As the check needs it: without references, and without prose. */
function bare(name, part) {
  if (typeof part === 'string' && ['description', 'summary'].includes(name)) return undefined;
  if (part?.$ref === undefined) return part;
  const { $ref, ...rest } = part;
  return { ...$ref.split('/').slice(1).reduce((within, step) => within[step], openapi), ...rest };
}
const routes = Object.entries(openapi.paths).map(([path, methods]) => `"${path}":${JSON.stringify(methods, bare)}`);

const write = (name, content) => writeFileSync(new URL(name, import.meta.url), content, { flag: 'wx' });
write('surface.json', `${JSON.stringify(frozen, undefined, 1)}\n`);
write('openapi.json', `{"paths":{\n${routes.join(',\n')}\n}}\n`);
write('declarations.json.gz', gzipSync(JSON.stringify(declarationsOfCheckout()), { level: 9 }));
