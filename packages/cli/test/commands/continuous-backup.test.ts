/** Proves `restore --from` and `backups` on backups in directories: what they print, their exit codes, and what they leave. */
import { existsSync, globSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { continuousBackup, type ContinuousBackupOptions } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { openShared } from '@htkv/shared-store';
import { expect, test } from 'vitest';

import { instantOf } from '../../src/arguments/time-argument.ts';
import { runCommand } from '../captured-io.ts';

const CONFIG = { memoryBudget: 2 ** 20, ballastBytes: 0, workerThreads: 0 };
const [FIRST, SECOND, THIRD] = [
  '2025-06-01T09:00:00.000Z',
  '2025-06-01T10:00:00.000Z',
  '2025-06-01T11:00:00.000Z',
];
const KEY = '07'.repeat(32);

/** A closed store that had `a/1` at first, `a/2` and a namespace an hour later, and after another hour only `a/3` and `b`. */
async function backedUp(
  options: Partial<ContinuousBackupOptions> = {},
): Promise<{ readonly dataDir: string; readonly from: string }> {
  const [dataDir, from] = [freshDirectory(), freshDirectory()];
  let now = Date.parse(FIRST);
  await using engine = await SingleNodeEngine.open({ ...CONFIG, dataDir, clock: () => now });
  await engine.put('a/1', 'one');
  await using backup = await continuousBackup(engine, { to: from, intervalMs: 2 ** 31 - 1, ...options });
  await using storage = await StorageManager.open({ store: engine });
  await backup.flush();
  now = Date.parse(SECOND);
  await engine.commit([
    { type: 'set', key: 'a/2', value: 'two' },
    { type: 'set', key: 'a/2', value: 'text/csv', system: 'http/type' },
    { type: 'set', key: 'auth/apikey/key-revoked', value: '' },
  ]);
  const { store: shop } = await storage.createNamespace('shop');
  await shop.put('a/n', 'in the shop');
  await backup.flush();
  now = Date.parse(THIRD);
  await engine.clear({ prefix: 'a' });
  await shop.delete('a/n');
  await engine.putMany([
    ['a/3', 'three'],
    ['auth/apikey/key-new', ''],
    ['b', 'stays'],
  ]);
  return { dataDir, from };
}

const listed = async (dataDir: string): Promise<string> => (await runCommand(['list', '-d', dataDir])).stdout;
const newName = (): string => join(freshDirectory(), 'restored');

test('a restore says which time it has reached', async () => {
  const { from } = await backedUp();
  const target = newName();
  const { code, stdout, stderr } = await runCommand([
    'restore',
    '--from',
    from,
    '--at',
    '2025-06-01T12:59+02:00',
    target,
  ]);
  expect([code, stdout]).toEqual([0, '']);
  expect(stderr).toContain(`3 entries as of ${SECOND} in ${target}, checked, on disk\n`);
  expect(await listed(target)).toBe('a/1\tone\na/2\ttwo\n');

  const last = await runCommand(['restore', '--from', from, '--json', newName()]);
  expect(JSON.parse(last.stdout)).toMatchObject({ at: Date.parse(THIRD), entries: 3, damaged: [] });
  expect(await runCommand(['restore', '--from', from, target])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('(BACKUP_TARGET_TAKEN)'),
  });
});

test('list shows the times, and verify restores one', async () => {
  const { from } = await backedUp();
  const list = await runCommand(['backups', 'list'], { env: { BACKUP_URL: from } });
  const [start, end, line] = list.stdout.trimEnd().split('\t');
  expect([list.code, start, end]).toEqual([0, FIRST, THIRD]);
  expect(list.stderr).toMatch(/^1 timeline, 0 gaps, \d+ objects, /);
  expect(JSON.parse((await runCommand(['backups', 'list', '--from', from, '--json'])).stdout)).toMatchObject({
    line,
    ranges: [{ from: Date.parse(FIRST), to: Date.parse(THIRD) }],
  });
  expect(
    await runCommand(['backups', 'verify', '--from', from, '--at', start!, '--line', line!]),
  ).toMatchObject({
    code: 0,
    stderr: `1 entry as of ${FIRST}, restored and checked\n`,
  });
});

test('each failure has its exit code, and leaves no directory', async () => {
  const { from } = await backedUp();
  const failure = async (...words: string[]): Promise<string> => {
    const target = newName();
    const { code, stderr } = await runCommand(['restore', ...words, target]);
    expect(existsSync(target)).toBe(false);
    return `${code} ${/\((\w+)\)\n$/.exec(stderr)?.[1]}`;
  };
  expect(await failure('--from', freshDirectory())).toBe('3 BACKUP_NOT_FOUND');
  expect((await runCommand(['backups', 'list', '--from', freshDirectory()])).code).toBe(3);
  expect(await failure('--from', newName())).toBe('1 TIERING_BUCKET_MISSING');
  expect(await failure('--from', from, '--at', '2025-05-01T00:00Z')).toBe('3 BACKUP_OUT_OF_RANGE');
  expect(await failure('--from', from, '--line', 'none')).toBe('3 BACKUP_NOT_FOUND');
  expect((await runCommand(['restore', '--from', from, newName()], { isInterrupted: true })).code).toBe(130);

  const [lost] = globSync(join(from, '*', '*.changes')).sort();
  rmSync(lost!);
  expect(await failure('--from', from)).toBe('5 BACKUP_DAMAGED');
  expect((await runCommand(['backups', 'verify', '--from', from])).stderr).toContain(
    `restorable time before the damage is ${FIRST}`,
  );
  expect(await runCommand(['backups', 'list', '--from', from])).toMatchObject({
    code: 5,
    stderr: expect.stringContaining('objects are missing: '),
  });
});

test('an encrypted backup needs its master key, which may be an earlier one', async () => {
  const { from } = await backedUp({ masterKey: Buffer.from(KEY, 'hex') });
  const file = join(freshDirectory(), 'master.key');
  writeFileSync(file, KEY);
  const other = { HTKV_MASTER_KEY: '08'.repeat(32) };
  const verify = async (env: Record<string, string>, ...words: string[]): Promise<string> =>
    (await runCommand(['backups', 'verify', '--from', from, ...words], { env })).stderr;
  expect(await verify({})).toMatch(
    /^error: the backup is encrypted; pass --master-key-file.*\(BACKUP_WRONG_KEY\)/,
  );
  expect(await verify(other)).toMatch(
    /^error: the backup is encrypted with a different .*\(BACKUP_WRONG_KEY\)/,
  );
  expect(await verify(other, '--master-key-file', file)).toContain('restored and checked');
  expect(await verify(other, '--old-master-key-file', file)).toContain('restored and checked');
  expect(await verify({ ...other, HTKV_OLD_MASTER_KEY: KEY })).toContain('restored and checked');
});

test('with a master key, a backup that is not encrypted needs a flag', async () => {
  const { from } = await backedUp();
  const words = ['backups', 'verify', '--from', from];
  const env = { HTKV_MASTER_KEY: KEY };
  expect((await runCommand(words, { env })).stderr).toMatch(/--allow-unencrypted.*\(BACKUP_WRONG_KEY\)/);
  expect((await runCommand([...words, '--allow-unencrypted'], { env })).stderr).toContain(
    'restored and checked',
  );
});

test('a range comes back into a store in use, with its media types and without API keys', async () => {
  const { dataDir, from } = await backedUp();
  await using store = await openShared({ ...CONFIG, dataDir });
  const words = ['restore', '--from', from, '--at', SECOND, '--key-prefix', 'a', '-d', dataDir];
  expect((await runCommand(words)).stderr).toContain('pass --yes');
  expect(await runCommand([...words, '--yes'])).toMatchObject({
    code: 0,
    stderr: `2 entries written as of ${SECOND}, on disk\n`,
  });
  expect(await listed(dataDir)).toBe('a/1\tone\na/2\ttwo\na/3\tthree\nb\tstays\n');
  const type = await store.system('http/type').getEntry('a/2');
  expect(type?.version).toBe((await store.getEntry('a/2'))!.version + 1);

  const exact = await runCommand([...words, '--yes', '--delete-others', '--json']);
  expect(JSON.parse(exact.stdout)).toMatchObject({ at: Date.parse(SECOND), written: 2, deleted: 1 });
  expect(await listed(dataDir)).toBe('a/1\tone\na/2\ttwo\nb\tstays\n');
  expect(await store.hasMany(['auth/apikey/key-revoked', 'auth/apikey/key-new'])).toEqual([false, true]);

  expect((await runCommand([...words, '--yes', '--namespace', 'shop'])).stderr).toContain('1 entry written');
  await using storage = await StorageManager.open({ store });
  expect(Buffer.from((await storage.namespace('shop').store.get('a/n'))!).toString()).toBe('in the shop');
  expect((await runCommand([...words, '--yes', '--namespace', 'shop', '--at', FIRST])).stderr).toContain(
    `namespace did not exist at ${FIRST}`,
  );
});

test.for([
  [['file', '--at', FIRST, 'dir'], '--at requires --from'],
  [['file', '--key-prefix', 'a', 'dir'], '--key-prefix requires --from'],
  [['file', '--s3-prefix', 'b', 'dir'], 'S3_BUCKET'],
  [['file', '--prefix', 'a', 'dir'], 'use --key-prefix or --s3-prefix'],
  [['--from', 'backup', '--prefix', 'a', 'dir'], 'use --key-prefix or --s3-prefix'],
  [['file', '-d', 'dir'], 'use restore FILE DIR'],
  [['file', '--yes', 'dir'], '--yes requires --from and --key-prefix'],
  [['--from', 'backup', '--delete-others', 'dir'], '--delete-others requires --from and --key-prefix'],
  [['--from', 'backup', 'file', 'dir'], 'FILE cannot be combined with --from'],
  [['--from', 'backup'], "missing required argument 'dir'"],
  [['--from', '', 'dir'], 'the backup location is missing'],
  [['--from', 'backup', '--url', 'http://127.0.0.1:8080'], '--url requires --from and --key-prefix'],
  [
    ['--from', 'backup', '--key-prefix', 'a', '-y', '--url', 'http://127.0.0.1:8080/ns/shop'],
    'with --namespace',
  ],
  [
    ['--from', 'backup', '--key-prefix', 'a', '--max-log-gb', '1', 'dir'],
    'cannot be combined with --key-prefix',
  ],
  [['--from', 's3://bucket/shop', 'dir'], 'set AWS_ACCESS_KEY_ID'],
  [['--from', 'backup', '--at', '2025-06-01T10:00:00', 'dir'], 'with a time zone'],
  [['s3://bucket/shop', 'dir'], 'pass its URL with --from'],
] as const)('restore %j is a wrong command line', async ([words, message]) => {
  expect(await runCommand(['restore', ...words])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(message),
  });
});

test('a time is taken as logs and `date` write it, and only with a time zone', () => {
  const same = [
    '2025-06-01T10:00Z',
    '2025-06-01 10:00:00 UTC',
    '2025-06-01t10:00:00z',
    '2025-06-01 12:00:00 +0200',
  ];
  same.push('2025-06-01T12:00:00,000000000+02:00', '2025-06-01 05:00:00-05', '1748772000000', `${SECOND}\r`);
  expect(same.map(instantOf)).toEqual(same.map(() => Date.parse(SECOND)));
  const refused = [
    '2025-06-01',
    '2025-06-01 10:00',
    '2025-02-30T10:00Z',
    '2025-06-01T25:00Z',
    '1748772000',
    '1h',
    '',
  ];
  expect(refused.map(instantOf)).toEqual(refused.map(() => undefined));
});

test('list shows a dependency, and prune deletes an expired timeline once nothing depends on it', async () => {
  const [{ from }, dataDir] = [await backedUp(), newName()];
  const [parent] = globSync('*', { cwd: from });
  await runCommand(['restore', '--from', from, dataDir]);
  await using engine = await SingleNodeEngine.open({
    ...CONFIG,
    dataDir,
    clock: () => Date.parse(THIRD) + 1,
  });
  const backup = await continuousBackup(engine, { to: from });
  await backup.close();
  rmSync(globSync(join(from, backup.stats().line!, '*.snapshot'))[0]!);
  const backups = (words: string, env = {}): ReturnType<typeof runCommand> =>
    runCommand(['backups', ...words.split(' '), '--from', from], { env });
  expect(await backups('list')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining(`depends on ${parent}`),
  });
  expect((await backups(`prune -y --line ${parent}`)).stderr).toContain('(BACKUP_IN_USE)');

  await engine.put('written by the successor', '');
  await (await continuousBackup(engine, { to: from })).close();
  const { line } = backup.stats();
  expect((await backups('list')).stderr).toContain(`${line}: current, forked from ${parent}`);
  expect((await backups(`prune --dry-run --line ${line}`)).stderr).toContain('is the current timeline');
  expect(await backups('prune -y', { BACKUP_KEEP: 'never' })).toMatchObject({ code: 0, stdout: '' });
  expect(await backups('prune -y')).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('in case the system clock has jumped forward'),
  });
  for (const words of ['prune --keep 0s', 'prune -y --keep 7', `prune -y --keep 7d --line ${parent}`])
    expect((await backups(words)).code).not.toBe(0);
  for (const words of ['prune --dry-run --keep 0s', 'prune -y --keep 0s'])
    expect(await backups(words)).toMatchObject({ code: 0, stdout: `${parent}\n` });
  expect((await backups('list')).stderr).toMatch(/^1 timeline, 0 gaps, [^\n]+\n$/);
});
