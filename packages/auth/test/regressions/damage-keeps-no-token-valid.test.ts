/** Proves on a real store that neither a record which is damaged on disk nor a full store keeps a token valid that a call revokes. */
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { AuthService, type AuthStore, type ReplicatedAuthStore } from '@htkv/auth';
import { AesGcmEncryptor } from '@htkv/crypto';
import { CodedError, errorCode, SingleNodeEngine } from '@htkv/engine';
import { salvageInto } from '@htkv/engine/internal';
import { expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { QuickHasher } from '../quick-hasher.ts';
import { masterKey } from '../trial-auth.ts';

const CONFIG = { memoryBudget: 16 * 1024 * 1024, ballastBytes: 0 };
const UNRELATED = 'unrelated';
const PASSWORD = 'a long password';

type Revoke = (auth: AuthService, userId: string, keyIds: readonly string[]) => Promise<unknown>;

const REVOCATIONS: Record<string, Revoke> = {
  revokeApiKeys: (auth, userId) => auth.revokeApiKeys(userId),
  deleteUser: (auth, userId) => auth.deleteUser(userId),
  resetPassword: (auth, userId) => auth.resetPassword(userId, 'another password', { revokeApiKeys: true }),
  changePassword: (auth) => auth.changePassword('ada', PASSWORD, 'another password', { revokeApiKeys: true }),
  revokeApiKey: async (auth, _, keyIds) => {
    for (const keyId of keyIds) await auth.revokeApiKey(keyId);
  },
};

function authOf(engine: AuthStore | ReplicatedAuthStore): AuthService {
  const options = { onNoteFailure: () => {} };
  return new AuthService(engine, new QuickHasher(), new AesGcmEncryptor(masterKey(7)), options);
}

function asEngine(engine: SingleNodeEngine): AuthStore {
  return engine;
}

function asClusterNode(engine: SingleNodeEngine): ReplicatedAuthStore {
  return {
    reach: async () => undefined,
    replica: engine,
    submitBatch: engine.submitBatch.bind(engine),
  };
}

/** Only the methods that are required. */
function asOwnStore(engine: SingleNodeEngine): AuthStore {
  return {
    get: engine.get.bind(engine),
    getEntry: engine.getEntry.bind(engine),
    getPrefix: engine.getPrefix.bind(engine),
    submitBatch: engine.submitBatch.bind(engine),
  };
}

/** Takes only batches that delete. */
function asFullStore(engine: SingleNodeEngine, code = 'STORAGE_NO_SPACE'): AuthStore {
  return {
    ...asOwnStore(engine),
    submitBatch: async (commands, options) => {
      if (commands.some(({ type }) => type !== 'delete')) throw new CodedError(code, 'full');
      return engine.submitBatch(commands, options);
    },
  };
}

/** A copy of the store, in which the records of `keys` are damaged. */
function damagedCopy(original: string, keys: readonly string[]): string {
  const dataDir = freshDirectory();
  cpSync(original, dataDir, { recursive: true });
  const segment = globSync(join(dataDir, 'segment-*'))[0]!;
  const bytes = readFileSync(segment);
  for (const key of keys) bytes[bytes.lastIndexOf(key)]! ^= 0xff;
  writeFileSync(segment, bytes);
  // Without its saved file, the ordered index cannot be built past a damaged key: all ranges fail.
  if (keys.includes(UNRELATED)) rmSync(globSync(join(dataDir, 'checkpoint-*')).toSorted().at(-1)!);
  return dataDir;
}

test.for(Object.entries(REVOCATIONS))(
  '%s ends all tokens of the user, also where damage makes it reject',
  async ([name, revoke]) => {
    const original = freshDirectory();
    const first = await SingleNodeEngine.open({ dataDir: original, ...CONFIG });
    await first.put(UNRELATED, 'value');
    const issuer = authOf(first);
    const { userId } = await issuer.createUser('ada', PASSWORD);
    const [sound, soundToken] = await issuer.createApiKey(userId);
    const [{ keyId }, token] = await issuer.createApiKeyWithMetadata(userId, 'damaged', 'note');
    const [, othersToken] = await issuer.createApiKey((await issuer.createUser('grace', PASSWORD)).userId);
    await first.checkpoint();
    await first.close();

    const [record, indexEntry] = [`apikey/${keyId}`, `apikey_by_user/${userId}/${keyId}`];
    const trials = [
      [[UNRELATED], asEngine],
      [[record], asEngine],
      [[`auth/user/${userId}`], asEngine],
      [[`apikey_metadata/${keyId}`], asEngine],
      [[indexEntry], asEngine],
      [[record, indexEntry], asOwnStore],
      [[record, indexEntry], asEngine],
      [[record, indexEntry], asClusterNode],
      [[record], asFullStore],
      [[`apikey_metadata/${keyId}`], asFullStore],
    ] satisfies [string[], unknown][];
    for (const [keys, storeOf] of trials) {
      const isOfKey = keys.some((key) => key.includes(keyId));
      // It reads neither a range nor the user, and so succeeds.
      if (name === 'revokeApiKey' && !isOfKey) continue;
      await using engine = await SingleNodeEngine.open({ dataDir: damagedCopy(original, keys), ...CONFIG });
      const auth = authOf(storeOf(engine));
      if (isOfKey && !keys.includes(indexEntry))
        expect(await auth.listApiKeys(userId)).toMatchObject([{ keyId: sound.keyId }]);
      // A damaged record that is only deleted is no obstacle.
      const unread = new Set([`apikey_metadata/${keyId}`, name === 'revokeApiKey' ? indexEntry : record]);
      const needsSpace = storeOf === asFullStore && !['deleteUser', 'revokeApiKey'].includes(name);
      const rest = needsSpace ? 'STORAGE_NO_SPACE' : 'done';
      const outcome = await revoke(auth, userId, [sound.keyId, keyId]).then(() => 'done', errorCode);
      expect(outcome, keys.join()).toBe(keys.every((key) => unread.has(key)) ? rest : 'STORAGE_CORRUPT');
      const isAccepted = async (each: string): Promise<boolean> =>
        (await auth.authenticateApiKey(each).catch(() => undefined)) !== undefined;
      expect(await Promise.all([soundToken, token, othersToken].map(isAccepted)), keys.join()).toEqual([
        false,
        false,
        true,
      ]);
      await auth.settled();
    }
  },
);

test.for(Object.entries(REVOCATIONS))(
  '%s ends all tokens of the user in a full store',
  async ([, revoke]) => {
    for (const code of ['STORAGE_NO_SPACE', 'STORAGE_FULL']) {
      await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...CONFIG });
      const auth = authOf(engine);
      const { userId } = await auth.createUser('ada', PASSWORD);
      const issued = [await auth.createApiKey(userId), await auth.createApiKey(userId)];
      const keyIds = issued.map(([{ keyId }]) => keyId);
      const outcome = await revoke(authOf(asFullStore(engine, code)), userId, keyIds).then(
        () => 'done',
        (error: CodedError) => `${error.code} ${error.message}`,
      );
      expect(outcome).toMatch(new RegExp(`^done$|^${code} full. The tokens were invalidated`));
      for (const [, token] of issued) expect(await auth.authenticateApiKey(token)).toBeUndefined();
      await revoke(auth, userId, keyIds);
      expect(engine.getPrefix('auth/apikey')).toEqual([]);
    }
  },
);

test('if the store is full and all ranges fail, the error says that the tokens may be valid, and each can be revoked by its id', async () => {
  const original = freshDirectory();
  const first = await SingleNodeEngine.open({ dataDir: original, ...CONFIG });
  await first.put(UNRELATED, 'value');
  const { userId } = await authOf(first).createUser('ada', PASSWORD);
  const [{ keyId }, token] = await authOf(first).createApiKey(userId);
  await first.checkpoint();
  await first.close();

  await using engine = await SingleNodeEngine.open({
    dataDir: damagedCopy(original, [UNRELATED]),
    ...CONFIG,
  });
  const auth = authOf(asFullStore(engine));
  await expect(auth.revokeApiKeys(userId)).rejects.toThrow('The tokens may still be valid');
  expect(await auth.revokeApiKey(keyId)).toBe(true);
  expect(await auth.authenticateApiKey(token)).toBeUndefined();
});

test('tokens end although all ranges fail, and stay ended while newer keys are valid', async () => {
  const original = freshDirectory();
  const first = await SingleNodeEngine.open({ dataDir: original, ...CONFIG });
  await first.put(UNRELATED, 'value');
  const { userId } = await authOf(first).createUser('ada', PASSWORD);
  const [{ keyId }, token] = await authOf(first).createApiKey(userId);
  await first.checkpoint();
  await first.close();

  const dataDir = damagedCopy(original, [UNRELATED]);
  await using engine = await SingleNodeEngine.open({ dataDir, ...CONFIG });
  expect(() => engine.keys({ prefix: 'auth/' }).toArray()).toThrow('checksum');
  const auth = authOf(engine);
  const tokens = [token];
  for (let round = 0; round < 2; round += 1) {
    expect(await auth.authenticateApiKey(tokens.at(-1)!)).toBeDefined();
    await expect(auth.revokeApiKeys(userId)).rejects.toThrow('The tokens were invalidated');
    for (const ended of tokens) expect(await auth.authenticateApiKey(ended)).toBeUndefined();
    tokens.push((await auth.createApiKey(userId))[1]);
  }
  await expect(auth.rotateApiKey(keyId)).rejects.toMatchObject({ code: 'AUTH_API_KEY_NOT_FOUND' });
  await auth.settled();
});

test('a token is refused if a salvage has lost the index entry by which a revocation finds its key', async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...CONFIG });
  const auth = authOf(engine);
  const { userId } = await auth.createUser('ada', PASSWORD);
  const [{ keyId }, token] = await auth.createApiKey(userId);
  await engine.delete(`auth/apikey_by_user/${userId}/${keyId}`);
  expect(await auth.deleteUser(userId)).toBe(true);
  expect(await auth.authenticateApiKey(token)).toBeUndefined();
});

test.for(Object.entries(REVOCATIONS))(
  '%s ends a token whose record is damaged so that a salvage does not bring it back',
  async ([, revoke]) => {
    const original = freshDirectory();
    const first = await SingleNodeEngine.open({ dataDir: original, ...CONFIG });
    const { userId } = await authOf(first).createUser('ada', PASSWORD);
    const [{ keyId }, token] = await authOf(first).createApiKey(userId);
    await authOf(first).updateApiKey(keyId, { label: 'the version that is damaged' });
    await first.checkpoint();
    await first.close();

    const dataDir = damagedCopy(original, [`apikey/${keyId}`]);
    const damaged = await SingleNodeEngine.open({ dataDir, ...CONFIG });
    const haveTokensEnded = await revoke(authOf(asFullStore(damaged)), userId, [keyId]).then(
      () => true,
      ({ details }: CodedError) => details['haveTokensEnded'],
    );
    expect(haveTokensEnded).toBe(true);
    await damaged.close();

    await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...CONFIG });
    await salvageInto(engine, dataDir);
    expect(engine.has(`auth/apikey/${keyId}`)).toBe(false);
    expect(await authOf(engine).authenticateApiKey(token)).toBeUndefined();
  },
);

test.for([
  ['restores the lost entry of a name', false],
  ['leaves a name to the user who has taken it since', true],
] as const)('a reset of the password %s', async ([, isTaken]) => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...CONFIG });
  const auth = authOf(engine);
  const first = await auth.createUser('ada', PASSWORD);
  await engine.delete('auth/user_by_name/ada');
  const { userId } = isTaken ? await auth.createUser('ada', PASSWORD) : first;
  expect(await auth.resetPassword(first.userId, 'another password')).toBe(true);
  expect(await auth.findUser('ada')).toMatchObject({ userId });
  expect(await auth.verifyPassword('ada', 'another password')).toBe(!isTaken);
  await auth.settled();
});

test('a cached token is refused within a second after its user is lost', async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...CONFIG });
  let now = 1_800_000_000_000;
  const auth = new AuthService(engine, new QuickHasher(), new AesGcmEncryptor(masterKey(7)), {
    now: () => now,
  });
  const { userId } = await auth.createUser('ada', PASSWORD);
  const [, token] = await auth.createApiKey(userId);
  // The first use rewrites the record of the key, so only the second stays in the cache.
  for (let use = 0; use < 2; use += 1) {
    expect(await auth.authenticateApiKey(token)).toBeDefined();
    await auth.settled();
  }
  await engine.delete(`auth/user/${userId}`);
  now += 1000;
  expect(await auth.authenticateApiKey(token)).toBeUndefined();
});
