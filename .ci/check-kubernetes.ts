/**
 * Gate: the commands of the manual's Kubernetes page work under Docker and three real kubelets, and fail no call of a client.
 * `--restarts N` repeats the rolling restarts, and `--keep` leaves the cluster running. Skipped where it cannot run.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

import { root } from '../packages/repo-tests/runner/run-command.ts';
import { copySources } from './copy-sources.ts';

const PAGE = 'docs/operate/kubernetes.md';
const CONTINUED = /([\\&|{]| do| then)$/;
const PROGRAMS = ['apt-get', 'go', 'micromamba', 'npm', 'ip', 'perl', 'openssl'];

const { values } = parseArgs({
  options: { restarts: { type: 'string', default: '1' }, keep: { type: 'boolean', default: false } },
});
if (!/^\d+$/.test(values.restarts))
  throw new RangeError(`--restarts must be a number, received ${values.restarts}`);

const problem = findProblem();
if (problem !== undefined) console.log(`skipped: ${problem}`);
else if (!runGate()) process.exitCode = 1;

function findProblem(): string | undefined {
  if (process.platform !== 'linux' || process.arch !== 'x64') return 'it requires Linux on x64';
  if (process.getuid!() !== 0) return 'it requires root';
  if (!existsSync('/sys/fs/cgroup/memory')) return 'it requires cgroup v1';
  if (!readFileSync('/etc/os-release', 'utf8').includes('VERSION_CODENAME=bookworm'))
    return 'it requires Debian 12';
  const missing = PROGRAMS.filter((name) => spawnSync('sh', ['-c', `command -v ${name}`]).status !== 0);
  if (missing.length > 0) return `it requires ${missing.join(', ')}`;
  const { status } = spawnSync('unshare', ['--net', '--mount', '--pid', '--cgroup', '--fork', 'true']);
  return status === 0 ? undefined : 'it cannot create namespaces';
}

function runGate(): boolean {
  // An interruption ends the running script, and must not keep this process from removing the cluster.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);
  const parent = mkdtempSync(join(tmpdir(), 'htkv-kubernetes-'));
  const work = join(parent, 'work');
  const env = { ...process.env, WORK: work, TOOLS: join(root, 'node_modules/.cache/kubelets') };
  const cluster = (...words: string[]): boolean =>
    spawnSync(join(root, '.ci/kubernetes/cluster.sh'), words, {
      cwd: root,
      env,
      stdio: ['ignore', 'inherit', 'inherit'],
    }).status === 0;
  try {
    if (!cluster('tools') || !cluster('up')) return false;
    copySources(join(work, 'repo'));
    writeSections(join(work, 'page'));
    return cluster('run', '/kit/operator.sh', values.restarts);
  } finally {
    if (values.keep) console.log(`to end it: WORK=${work} TOOLS=${env.TOOLS} .ci/kubernetes/cluster.sh down`);
    else if (!existsSync(work) || cluster('down')) rmSync(parent, { recursive: true });
  }
}

/** Writes the commands and edits of each section of the page to a script, which is named by its heading. */
function writeSections(folder: string): void {
  mkdirSync(folder);
  for (const section of readFileSync(join(root, PAGE), 'utf8').split(/^## /m).slice(1)) {
    const blocks = Array.from(
      section.matchAll(/^( *)```(sh syntax|diff)\n([^]*?)^\1```/gm),
      ([, indent = '', language, block = '']) => {
        const lines = block
          .trimEnd()
          .split('\n')
          .map((line) => line.slice(indent.length));
        const marked = (sign: string): string =>
          lines.flatMap((line) => (line.startsWith(sign) ? line.slice(1) : [])).join('\n');
        // `set -e` ignores a failure before the last command of a list, so the status of each whole line is checked.
        const checked = lines.map((line) => (CONTINUED.test(line) ? line : `${line}\n(exit $?)`));
        return language === 'diff' ? `edit '${marked('-')}' '${marked('+')}'` : checked.join('\n');
      },
    );
    writeFileSync(join(folder, section.slice(0, section.indexOf('\n'))), `${blocks.join('\n')}\n`);
  }
}
