/**
 * Proves the fault model of the engine's simulation on real files, for a store with users, a namespace and indexed documents:
 * whichever way leads out of the damage, no revoked token works, totals and indexes agree with the keys that are left, and
 * every wrong key is reported.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { createArgon2AesGcmAuth, type AuthService } from '@htkv/auth';
import { mayHaveHadUsers } from '@htkv/auth/internal';
import { harmOneFile, randomOf, type DirectoryImage, type Random } from '@htkv/development/damage';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { noteCoverage } from '@htkv/development/long-run';
import { forSeeds } from '@htkv/development/trials';
import { indexed } from '@htkv/documents';
import { encoded, nodeEnvironment, prefixed, SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { expect, test } from 'vitest';

import { runCommand } from './captured-io.ts';

const STORES = 6;
const HARMS_PER_STORE = 5;
const STEPS = 60;
const MASTER_KEY = new Uint8Array(32).fill(7);
const NAMES = ['ada', 'grace', 'edsger', 'barbara'];

interface History {
  readonly image: DirectoryImage;
  readonly earlier: DirectoryImage;
  /** The documents, as they are stored. */
  readonly model: ReadonlyMap<string, string | undefined>;
  readonly revoked: readonly string[];
  readonly valid: ReadonlyMap<string, string>;
}

const open = (dataDir: string, config?: StoreConfig): Promise<SingleNodeEngine> =>
  SingleNodeEngine.open(
    {
      dataDir,
      memoryBudget: 2 ** 20,
      maxSegmentSize: 8192,
      ballastBytes: 0,
      workerThreads: 0,
      durability: 'os',
      ...config,
    },
    { ...nodeEnvironment(), warn: () => undefined },
  );
const authOf = (engine: SingleNodeEngine): AuthService =>
  createArgon2AesGcmAuth(engine, MASTER_KEY, { onNoteFailure: () => undefined });
const imageOf = (dataDir: string): DirectoryImage =>
  new Map(
    readdirSync(dataDir).flatMap((name) =>
      /-\d+$/.test(name) ? [[name, readFileSync(join(dataDir, name))] as const] : [],
    ),
  );

function peopleOf(engine: SingleNodeEngine) {
  const people = encoded(prefixed(engine, 'person/'), { key: 'text', value: 'json' });
  return indexed(people, { email: { of: (email) => [email as string], unique: true } });
}

async function makeHistory(random: Random): Promise<History> {
  const dataDir = freshDirectory();
  const engine = await open(dataDir);
  const [auth, people, storage] = [
    authOf(engine),
    await peopleOf(engine),
    await StorageManager.open({ store: engine }),
  ];
  const shop = await storage.createNamespace('shop');
  const { userId } = await auth.createUser('ada', 'a long password');
  const [revoked, valid] = [[] as string[], new Map<string, string>()];
  const issue = async (): Promise<void> => {
    const [{ keyId }, token] = await auth.createApiKey(userId);
    valid.set(keyId, token);
  };
  const end = async (rotates: boolean): Promise<void> => {
    if (valid.size === 0) return issue();
    const [keyId, token] = random.pick([...valid]);
    revoked.push(token);
    valid.delete(keyId);
    if (rotates) valid.set(keyId, (await auth.rotateApiKey(keyId, { overlapMs: 0 }))[1]);
    else await auth.revokeApiKey(keyId);
  };
  const steps = [
    issue,
    () => end(random.pick([false, true])),
    (step: number) => people.put(random.pick(NAMES), `${step}@example.com`),
    () => people.delete(random.pick(NAMES)),
    (step: number) => shop.set(random.pick(NAMES), 'x'.repeat(step)),
    () => shop.delete(random.pick(NAMES)),
  ];
  const checkpointAt = random.pick([-1, STEPS / 2, STEPS - 1]);
  let earlier = imageOf(dataDir);
  for (let step = 0; step < STEPS; step += 1) {
    await random.pick(steps)(step);
    if (step === checkpointAt) await engine.checkpoint();
    if (step === STEPS - 10) earlier = imageOf(dataDir);
  }
  const model = new Map(NAMES.map((name) => [`person/${name}`, engine.getString(`person/${name}`)]));
  await storage.close();
  await engine.close();
  return { image: imageOf(dataDir), earlier, model, revoked, valid };
}

async function expectNobodyLetIn(engine: SingleNodeEngine, { revoked }: History): Promise<void> {
  const auth = authOf(engine);
  for (const token of revoked)
    expect(await auth.authenticateApiKey(token).catch(() => undefined)).toBeUndefined();
}

function expectReported(engine: SingleNodeEngine, { model }: History, report: string): void {
  const hasUnnamedLosses = /keys cannot be read|writes to unknown keys/.test(report);
  noteCoverage('key comparisons skipped for unnamed losses', Number(hasUnnamedLosses), 1);
  if (hasUnnamedLosses) return;
  for (const [key, value] of model) if (engine.getString(key) !== value) expect(report).toContain(key);
}

/** Of a store that a salvage or a restore has made. */
async function expectRepaired(dataDir: string, history: History, report: string): Promise<void> {
  await using engine = await open(dataDir);
  expectReported(engine, history, report);
  await expectNobodyLetIn(engine, history);
  expect(engine.has('auth/secret') || (await mayHaveHadUsers(engine)) !== undefined).toBe(true);
  const auth = authOf(engine);
  for (const [keyId, token] of history.valid) {
    if ((await auth.authenticateApiKey(token)) === undefined && engine.has(`auth/apikey/${keyId}`))
      expect(report).toContain(keyId);
  }
  await auth.settled();

  const people = await peopleOf(engine);
  await people.ready();
  const byEmail = people
    .entries()
    .toArray()
    .sort(([, one], [, other]) => (String(one) < String(other) ? -1 : 1));
  expect(await people.by.email.keys().toArray()).toEqual(byEmail.map(([name]) => name));

  const storage = await StorageManager.open({ store: engine });
  for (const name of storage.listNamespaces()) {
    const shop = storage.namespace(name);
    expect((await shop.stats()).keyCount).toBe((await shop.listKeys()).length);
  }
  await storage.close();
}

async function tryEveryWayOut(dataDir: string, history: History): Promise<void> {
  const succeed = async (...words: string[]): Promise<string> => {
    const { code, stdout, stderr } = await runCommand(words);
    expect(code, `${words[0]}: ${stderr}`).toBe(words[0] === 'salvage' && stdout.startsWith('lost:') ? 5 : 0);
    return stdout + stderr;
  };
  const work = freshDirectory();
  const at = (name: string): string => join(work, name);
  const salvaged = await succeed('salvage', dataDir, at('saved'));
  await expectRepaired(at('saved'), history, salvaged);
  if (salvaged.startsWith('lost:')) expect((await runCommand(['check', dataDir])).code).toBe(5);

  await succeed('backup', '--skip-damaged', '-d', dataDir, at('backup'));
  await expectRepaired(at('restored'), history, await succeed('restore', at('backup'), at('restored')));

  const exported = await succeed('export', '--skip-damaged', '-d', dataDir, '-o', at('export.jsonl'));
  await succeed('import', '-d', at('imported'), at('export.jsonl'));
  await using imported = await open(at('imported'));
  expectReported(imported, history, exported);
  await expectNobodyLetIn(imported, history);

  await using tolerant = await open(dataDir, { tolerateDamage: true });
  await expectNobodyLetIn(tolerant, history);
}

test('no way out of damage lets anyone in, or leaves totals or indexes wrong', async () => {
  await forSeeds('damaged application', STORES, async (seed) => {
    const random = randomOf(seed);
    const history = await makeHistory(random);
    for (let count = 0; count < HARMS_PER_STORE; count += 1) {
      // Real files have no unreadable blocks, so that harm leaves an undamaged copy here.
      const { files, ...harm } = harmOneFile(random, history.image, history.earlier);
      const dataDir = freshDirectory();
      for (const [name, bytes] of files) writeFileSync(join(dataDir, name), bytes);
      noteCoverage('harms without effect', Number(isDeepStrictEqual(imageOf(dataDir), history.image)), 1);
      await tryEveryWayOut(dataDir, history).catch((error: unknown) => {
        throw new Error(`${String(error)}; after ${JSON.stringify(harm)}`, { cause: error });
      });
    }
  });
});
