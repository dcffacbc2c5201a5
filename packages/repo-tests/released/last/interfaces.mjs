/** What the checkout offers by name: routes, commands and flags, error codes and metrics. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshFolder } from '../lib/checks.mjs';
import { clientOf, htkvServer, withServer } from '../lib/server.mjs';
import { source } from '../lib/source.mjs';
import { readHelp } from './read-help.mjs';
import { resolved } from './routes.mjs';

const unique = (names) => [...new Set(names)].sort();
const namesIn = (page, pattern) => readFileSync(join(source, page), 'utf8').match(pattern) ?? [];

/** In each line of `names`, the last word is the name, and the words before it say where it belongs. */
export async function readInterfaces() {
  const { openapi, metrics } = await withServer(['--open'], { DATA_DIR: freshFolder(), HTKV_MASTER_KEY: '00'.repeat(32) }, async ({ url }) => ({
    openapi: (await clientOf(url)('GET /openapi.json')).json,
    metrics: (await clientOf(url)('GET /metrics')).text.match(/(?<=^# TYPE )(?:htkv|http)_\S+/gm),
  }));
  const commands = Object.entries(await readHelp()).flatMap(([words, { options }]) => {
    const command = `htkvctl ${words}`.trim();
    const flags = Object.entries(options).flatMap(([long, { short, choices }]) => [long, ...(short ? [short] : []), ...(choices?.match(/(?<=")[\w-]+(?=")/g) ?? []).map((choice) => `${long} ${choice}`)]);
    return [command, ...flags.map((flag) => `${command} ${flag}`)];
  });
  const serverFlags = (await htkvServer(['--help'], {})).out.match(/(?<=\s)--[a-z][\w-]*/g);
  return {
    names: {
      'command or flag': unique([...commands, ...serverFlags.map((flag) => `htkv-server ${flag}`)]),
      'error code': unique(namesIn('docs/errors.md', /(?<=^(?:### |\| )`)[A-Z]+(?:_[A-Z\d]+)+(?=`)/gm)),
      // A single server lacks those of clusters, tiers and backups.
      metric: unique([...metrics, ...namesIn('docs/reference/metrics.md', /(?<=`)(?:htkv|http)_\w*[a-z](?=[`{])/g)]),
    },
    routes: resolved(openapi.paths, openapi),
  };
}
