/**
 * Proves that the completion scripts know every command and option: bash runs its script and is asked what it offers;
 * fish is, too, where there is one, and the script for zsh is read.
 */
import { execFileSync, spawnSync } from 'node:child_process';

import { has } from '@htkv/development/platform';
import { expect, test } from 'vitest';

import { runCommand } from './captured-io.ts';

async function scriptFor(shell: string): Promise<string> {
  const { code, stdout, stderr } = await runCommand(['completion', shell]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return stdout;
}

function offers(script: string, words: readonly string[]): string[] {
  const asked = `COMP_WORDS=(${words.map((word) => `'${word}'`).join(' ')})
COMP_CWORD=$((\${#COMP_WORDS[@]} - 1))
_htkvctl
printf '%s\\n' "\${COMPREPLY[@]}"`;
  return execFileSync('bash', ['-c', `${script}\n${asked}`], { encoding: 'utf8' })
    .trimEnd()
    .split('\n');
}

test.runIf(has('unix tools'))('bash offers commands, commands of commands, and options', async () => {
  const script = await scriptFor('bash');
  expect(offers(script, ['htkvctl', 'li'])).toEqual(['list', 'list-users']);
  expect(offers(script, ['htkvctl', 'user', ''])).toEqual(
    expect.arrayContaining(['add', 'passwd', 'delete', 'list']),
  );
  expect(offers(script, ['htkvctl', '-q', 'user', 'p'])).toEqual(['passwd']);
  expect(offers(script, ['htkvctl', 'list', '--pre'])).toEqual(['--prefix']);
  expect(offers(script, ['htkvctl', 'apikey', 'create', 'bob', '--sc'])).toEqual(['--scope']);
  expect(offers(script, ['htkvctl', 'nothing', 'user'])).toEqual(['user']);
});

test.runIf(has('unix tools'))(
  'bash offers what a value can be, and files only where one belongs',
  async () => {
    const script = await scriptFor('bash');
    expect(offers(script, ['htkvctl', '--data-dir', 'kv', 'import', '--from', 'c'])).toEqual([
      'csv',
      'cbor',
      'consul',
      'cloudflare',
    ]);
    expect(offers(script, ['htkvctl', 'import', '--existing', '=', 'k'])).toEqual(['keep']);
    expect(offers(script, ['htkvctl', 'completion', ''])).toEqual(['bash', 'zsh', 'fish']);
    expect(script).toMatch(/^ {4}'import --data-dir' \| 'import -d'\) value='directory' ;;$/m);
    expect(script).toMatch(/^ {4}'export --output' \| 'export -o'\) value='file' ;;$/m);
    expect(script).toMatch(/^ {4}'get'\) .* values=\('nothing'\) ;;$/m);
    expect(script).toMatch(/^ {4}'restore'\) .* values=\('file' 'directory'\) ;;$/m);
  },
);

const isInstalled = (shell: string): boolean => spawnSync(shell, ['--version']).error === undefined;

test.runIf(isInstalled('fish'))('fish offers the same', async () => {
  const script = await scriptFor('fish');
  const offered = (line: string): string[] =>
    execFileSync('fish', ['--no-config', '-c', `${script}\ncomplete -C ${JSON.stringify(line)}`], {
      encoding: 'utf8',
    })
      .split('\n')
      .flatMap((each) => (each === '' ? [] : [each.split('\t')[0]!]));
  expect(offered('htkvctl li')).toEqual(['list', 'list-users']);
  expect(offered('htkvctl --data-dir kv user pa')).toEqual(['passwd']);
  expect(offered('htkvctl completion ')).toEqual(['bash', 'fish', 'zsh']);
  expect(offered('htkvctl get ')).toEqual([]);
});

test('zsh and fish get every command and option', async () => {
  const [zsh, fish] = [await scriptFor('zsh'), await scriptFor('fish')];
  expect(zsh).toMatch(/^#compdef htkvctl\n/);
  // Otherwise the first Tab of a shell would only define the function.
  expect(zsh).toContain('then _htkvctl "$@"; else compdef _htkvctl htkvctl; fi\n');
  expect(zsh).toContain(`    'salvage:copy readable data from a damaged store to a new one'\n`);
  expect(zsh).toMatch(/^_htkvctl_apikey_create\(\) \{$/m);
  expect(zsh).toContain(`'--scope[scope to grant (repeatable)]:value: ' \\`);
  expect(zsh).toContain(`'(--data-dir -d)-d[store directory (default\\: HTKV_DATA_DIR)]:value:_files -/' \\`);
  if (isInstalled('zsh')) execFileSync('zsh', ['-n'], { input: zsh });
  expect(fish).toContain(`complete -c htkvctl -n '__htkvctl_at' -a salvage -d 'copy readable data`);
  expect(fish).toMatch(/^complete -c htkvctl -n '__htkvctl_at apikey create' -l scope -x -d /m);
});

test('another shell is not known', async () => {
  expect(await runCommand(['completion', 'csh'])).toMatchObject({ code: 2, stdout: '' });
});
