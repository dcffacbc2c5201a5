/** The code that applications take from the README and the frameworks guide. */
import { blocksOf, readmeProgram } from '../../packages/repo-tests/tidy/manual-programs.ts';

const IMPORT = /^import .*\n/gm;
const DOCUMENTED_OUTPUT = /(?<=^console\.log\(.*; \/\/ ).*/gm;

/** The guide's block that begins with this file name. */
export function guideModule(name: string): string {
  return blocksOf('docs/guide/frameworks.md', 'js').find((text) => text.startsWith(`// ${name}\n`))!;
}

/** The README's program as a module that can be called repeatedly. */
export function readmeModule(): string {
  const program = readmeProgram();
  return `${program.match(IMPORT)!.join('')}
export const documentedOutput = ${JSON.stringify(program.match(DOCUMENTED_OUTPUT)!.join('\n'))};

export async function runReadme(console) {
${program.replaceAll(IMPORT, '')}
}
`;
}
