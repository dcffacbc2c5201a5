/**
 * Refuses a Node that is too old in one sentence. Everything published begins with this check, since on such a Node anything
 * may fail. Bun and Deno tell a version of Node too, which says nothing about them.
 */
import type { Plugin } from 'rolldown';

import type { Manifest } from './manifest.ts';

/** The code of the check. A library throws the sentence; a binary prints it, and ends. */
export function nodeCheck({ name, engines }: Manifest, isBinary: boolean): string {
  const [, major, minor] = /^>=(\d+)\.(\d+)$/.exec(engines?.['node'] ?? '') ?? [];
  if (minor === undefined) throw new Error(`expected the oldest Node in the manifest of ${name}`);
  const sentence = `\`Hightower KV needs Node ${major}.${minor} or later, and this is Node \${version}\``;
  const refuse = isBinary ? `console.error(${sentence}), process.exit(1)` : `throw new Error(${sentence})`;
  return `((process) => {
  const { node: version, bun, deno } = process?.versions ?? {};
  if (version === undefined || bun !== undefined || deno !== undefined) return;
  const [major, minor] = version.split('.').map(Number);
  if (major < ${major} || (major === ${major} && minor < ${minor})) ${refuse};
})(globalThis.process);
`;
}

/**
 * Takes what is Node's own by the module that has it. A name that an old Node does not have would end the program before
 * the check is run.
 */
export const lateNames: Plugin = {
  name: 'late-names',
  renderChunk: (chunk) => {
    const code = chunk.replaceAll(
      /^import \{ ([^}]+) \} from "node:([\w/]+)";$/gm,
      (_, names: string, module: string) => {
        const all = `node_${module.replace('/', '_')}`;
        return `import * as ${all} from "node:${module}"; const { ${names.replaceAll(' as ', ': ')} } = ${all};`;
      },
    );
    // Every line stays where it was.
    return { code, map: null };
  },
};
