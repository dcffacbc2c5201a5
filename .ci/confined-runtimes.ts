/** Runs a program of the installed package in Deno and under Node's permission model, with permissions for its own folders only. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** No folder exists yet, and the path of the second store is too long for a socket. */
const PROGRAM = `import { open } from 'hightower-kv';
const counts = [];
for (const [dataDir, backup] of [['data', 'backup'], ['more/' + 'long'.repeat(30)], ['restored', 'backup']]) {
  const owner = await open(dataDir, { backup });
  const guest = await open(dataDir, { backup, timeoutMs: 60_000 });
  counts.push(await guest.update('count', (count = 0) => count + 1));
  await guest.close();
  await owner.close();
}
console.log(counts.join());
`;
const FOLDERS = ['data', 'backup', 'more', 'restored'];

/** `programs` are the paths of the runtimes. The Node must be one whose permission model lets files be synced. */
export async function checkConfinement(
  project: string,
  programs: { readonly node: string; readonly deno: string | undefined },
  run: (directory: string, program: string, words: readonly string[]) => Promise<string>,
): Promise<void> {
  const file = join(project, 'confined.mjs');
  writeFileSync(file, PROGRAM);
  for (const [runtime, program] of Object.entries(programs)) {
    if (program === undefined) continue;
    const directory = mkdtempSync(join(project, 'run-'));
    const written = FOLDERS.map((name) => join(directory, name));
    const read = [...written, file, join(project, 'node_modules')];
    const flags = runtime === 'deno' ? denoFlags(read, written) : nodeFlags(read, written);
    const output = await run(directory, program, [...flags, file]);
    if (output !== '1,1,2\n') throw new Error(`expected 1,1,2 from a confined ${runtime}, got\n${output}`);
    console.log(`${runtime}: works with permissions for its folders only`);
  }
}

function denoFlags(read: readonly string[], written: readonly string[]): string[] {
  const files = [`--allow-read=${read.join()}`, `--allow-write=${written.join()}`];
  return ['run', '--no-prompt', '--allow-net', '--allow-sys', ...files];
}

/** Without the asterisk, Node takes a path that does not exist for a file. */
function nodeFlags(read: readonly string[], written: readonly string[]): string[] {
  const whole = (path: string): string => (written.includes(path) ? join(path, '*') : path);
  return [
    '--experimental-permission',
    ...read.map((path) => `--allow-fs-read=${whole(path)}`),
    ...written.map((path) => `--allow-fs-write=${whole(path)}`),
  ];
}
