/** Turns the README's program into a module that applications can call repeatedly. */
import { readmeProgram } from '../../packages/repo-tests/tidy/manual-programs.ts';

const IMPORT = /^import .*\n/gm;
const DOCUMENTED_OUTPUT = /(?<=^console\.log\(.*; \/\/ ).*/gm;

export function readmeModule(): string {
  const program = readmeProgram();
  return `${program.match(IMPORT)!.join('')}
export const documentedOutput = ${JSON.stringify(program.match(DOCUMENTED_OUTPUT)!.join('\n'))};

export async function runReadme(console) {
${program.replaceAll(IMPORT, '')}
}
`;
}
