/**
 * Has the compiler look at `program.ts`, and at each export of `surface.json` beside the released one: what the checkout gives has to
 * fit the released type, and what a program gives, by the released type, has to fit that of the checkout.
 */
import { declarationsOfCheckout, entryPoints, layOut, packages } from '../../5900646/lib/first.mjs';

import { mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { finish, freshFolder, holds, readJson } from '../../5900646/lib/checks.mjs';
import { compile } from '../../5900646/lib/compile.mjs';
import { PEERS } from '../../5900646/lib/resolve.mjs';

const here = (name) => fileURLToPath(new URL(name, import.meta.url));
const folderOf = (peer) => realpathSync(join(packages.get('@htkv/adapters'), 'node_modules', peer));

/** What programs make themselves, to hand it over: options, commands, and interfaces with an implementation of their own. */
const GIVEN =
  /(?:Options?|Config|Command|Input|Query|Filter|Bounds|Condition|Settings|Limits|Autosave|Credentials|Changes|Sink|Source|Hasher|Fault|Mode|Policy|Item)$|^(?:Access|ClusterEnvironment|IndexDefinition|IndexRange|KeyPart|NetworkFaults|Receipt|ReplicatedAuthStore|Encoding|EncodedRange|Environment|ExtraWrites|File|FileSystem|FollowUp|Grant|IsKnownBadPassword|LogLevel|ObjectStore|OpenShard|OutputStream|RangeContent|RegisterTest|Role|StoreSupport|Surroundings|Tuple|TuplePart)$/;
/** Of these names, what programs only get. */
const GOT = /^(?:Checked|Stamped)/;

/**
 * Where a program hands back what the packages have made, it hands back that of the checkout. Otherwise one more method of a store
 * would count as a broken promise.
 */
const HANDED_BACK = /(?<=\b(?:stores?|source|engine|auth|namespaces|documents|tiered)\??: (?:readonly )?(?:\w+ \| )*|Store extends (?:KvStore \| )?|(?:OpenShard = |open: )\(.*\) => Awaitable<)(?:KvStore|SyncStore|ServedStore|SingleNodeEngine|AuthService|StorageManager|ClusterStore|EncodedStore|EngineView|TieredStore)\b/g;
const HOMES = { TieredStore: 'tiering', ClusterStore: 'cluster', ServedStore: 'server', AuthService: 'auth', StorageManager: 'namespaces' };
const ofCheckout = (name) => `import('@checkout/${HOMES[name] ?? 'engine'}').${name}`;

/** A line for each export and direction, whose name is in the error. `surface.json` does not have the parameter of `SourceStream`. */
function comparison({ exports }) {
  return Object.entries(exports).flatMap(([entry, found], index) => [
    `import type * as old${index} from '${entry.replace('@htkv', '@released')}';`,
    `import type * as now${index} from '${entry.replace('@htkv', '@checkout')}';`,
    ...Object.entries(found).flatMap(([name, { kind, takes = name === 'SourceStream' ? 1 : 0, isValue }]) => {
      const parameters = takes > 0 ? `<${Array(takes).fill('any').join(', ')}>` : '';
      const [old, now] = [`old${index}.${name}`, `now${index}.${name}`];
      const fits = (how, from, to) => `export const ${entry.replace(/\W/g, '_')}__${name}__${how}: ${to} = null! as ${from};`;
      const [oldType, nowType] = [old + parameters, now + parameters];
      const isType = /interface|class|type/.test(kind);
      return [
        isValue && fits('value', `typeof ${now}`, `typeof ${old}`),
        isType && fits('members', `Exclude<keyof ${oldType}, keyof ${nowType}>`, 'never'),
        isType && (GIVEN.test(name) && !GOT.test(name) ? fits('given', oldType, nowType) : fits('got', nowType, oldType)),
      ].filter(Boolean);
    }),
  ]);
}

/** A folder from which the compiler finds the libraries that the adapters are for. */
function folderWithPeers() {
  const folder = freshFolder();
  mkdirSync(join(folder, 'node_modules'));
  for (const peer of PEERS) symlinkSync(folderOf(peer), join(folder, 'node_modules', peer));
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  return folder;
}

await holds('program', () => {
  const paths = {};
  for (const [name, file] of entryPoints()) paths[name] = paths[name.replace('@htkv', 'hightower-kv')] = [file];
  paths['hightower-kv'] = paths['hightower-kv/engine'];
  compile([here('program.ts')], paths);
});

await holds('exports', () => {
  const folder = folderWithPeers();
  const released = JSON.parse(gunzipSync(readFileSync(here('declarations.json.gz'))));
  for (const [path, text] of Object.entries(released.files)) released.files[path] = text.replace(HANDED_BACK, ofCheckout);
  const lines = comparison(readJson(here('surface.json')));
  writeFileSync(join(folder, 'comparison.ts'), lines.join('\n'));
  const paths = { ...layOut(released, join(folder, 'released'), '@released'), ...layOut(declarationsOfCheckout(), join(folder, 'checkout'), '@checkout') };
  try {
    compile([join(folder, 'comparison.ts')], paths);
  } catch ({ message }) {
    const withNames = message.replace(/^\S*comparison\.ts\((\d+),\d+\)/gm, (_, line) => /\w+__\w+|$/.exec(lines[line - 1])[0]);
    throw new Error(withNames.replace(/import\("[^"]*\/(released|checkout)\/[^)]*\)/g, '$1'));
  }
});
finish();
