/**
 * Proves what API keys are: tokens shown once, of which the store has a keyed hash; with scopes and an expiry time; rotated
 * with an overlap, listed, revoked; and checked without a write for each use.
 */

import { expect, test } from 'vitest';

import { rejection } from '../rejection.ts';
import { TrialAuth } from '../trial-auth.ts';

test('a key has a record with the fields that were promised, and a token of the promised shape', async () => {
  const { service, now } = new TrialAuth();
  const { userId } = await service.createUser('captain', 'secret');
  const [record, token] = await service.createApiKey(userId, 'deploy');
  expect(record).toEqual({
    keyId: expect.stringMatching(/^key-[0-9a-f]{16}$/),
    ownerId: userId,
    label: 'deploy',
    scopes: [],
    createdAt: now,
    expiresAt: undefined,
    lastUsed: undefined,
    metadata: undefined,
  });
  expect(token).toMatch(/^key-[0-9a-f]{16}\.[0-9a-f]{64}$/);
  expect(token.slice(0, 20)).toBe(record.keyId);
  expect(await service.authenticateApiKey(token)).toEqual({ ...record, lastUsed: now });
});

test('a key and its entry in the index of its owner are one batch, and revoking deletes both', async () => {
  const trial = new TrialAuth();
  const { service, engine } = trial;
  const { userId } = await service.createUser('captain', 'secret');
  const before = trial.keys();
  const batches = engine.batches.length;
  const [{ keyId }, token] = await service.createApiKey(userId);
  expect(engine.batches).toHaveLength(batches + 1);
  expect(trial.keys()).toHaveLength(before.length + 2);
  expect(await service.revokeApiKey(keyId)).toBe(true);
  expect(engine.batches).toHaveLength(batches + 2);
  expect(await service.revokeApiKey(keyId)).toBe(false);
  expect(await service.authenticateApiKey(token)).toBeUndefined();
  expect(await service.listApiKeys(userId)).toEqual([]);
  expect(trial.keys()).toEqual(before);
});

test('metadata of a key comes back as it went in', async () => {
  const { service } = new TrialAuth();
  const { userId } = await service.createUser('captain', 'secret');
  const [record, token] = await service.createApiKeyWithMetadata(userId, 'deploy', 'for the night build');
  expect(new TextDecoder().decode(await service.decryptApiKeyMetadata(record))).toBe('for the night build');
  const used = await service.authenticateApiKey(token);
  expect(new TextDecoder().decode(await service.decryptApiKeyMetadata(used!))).toBe('for the night build');
  const [bare] = await service.createApiKeyWithMetadata(userId);
  expect(await service.decryptApiKeyMetadata(bare)).toBeUndefined();
});

test('keys of a user are listed, those of others are not', async () => {
  const { service } = new TrialAuth();
  const ada = await service.createUser('ada', 'secret');
  const grace = await service.createUser('grace', 'secret');
  const made = [];
  for (const label of ['one', 'two', 'three']) made.push((await service.createApiKey(ada.userId, label))[0]);
  await service.createApiKey(grace.userId, 'hers');
  const listed = await service.listApiKeys(ada.userId);
  expect(listed).toEqual(made.toSorted((left, right) => (left.keyId < right.keyId ? -1 : 1)));
  expect(JSON.stringify(listed)).not.toContain('mac');
  expect(await service.listApiKeys('usr-0123456789abcdef')).toEqual([]);
});

test('a key expires at its expiry time, that moment included', async () => {
  const trial = new TrialAuth();
  const { service } = trial;
  const { userId } = await service.createUser('captain', 'secret');
  const expiresAt = trial.now + 1_000;
  const [, token] = await service.createApiKey(userId, undefined, { expiresAt });
  trial.now = expiresAt - 1;
  expect(await service.authenticateApiKey(token)).toMatchObject({ expiresAt });
  trial.now = expiresAt;
  expect(await service.authenticateApiKey(token)).toBeUndefined();
  expect(await service.listApiKeys(userId)).toHaveLength(1);
});

test('a key opens only what it has the scopes for; one without scopes has none', async () => {
  const { service } = new TrialAuth();
  const { userId } = await service.createUser('captain', 'secret');
  const [record, token] = await service.createApiKey(userId, 'ci', { scopes: ['read', 'write', 'read'] });
  expect(record.scopes).toEqual(['read', 'write']);
  expect(await service.authenticateApiKey(token, { scopes: ['read'] })).toBeDefined();
  expect(await service.authenticateApiKey(token, { scopes: ['write', 'read'] })).toBeDefined();
  expect(await service.authenticateApiKey(token, { scopes: ['read', 'admin'] })).toBeUndefined();
  const [, bare] = await service.createApiKey(userId);
  expect(await service.authenticateApiKey(bare)).toBeDefined();
  expect(await service.authenticateApiKey(bare, { scopes: ['read'] })).toBeUndefined();
});

test('a rotated key accepts both tokens until the overlap is over', async () => {
  const trial = new TrialAuth({ rotationOverlapMs: 10_000 });
  const { service } = trial;
  const { userId } = await service.createUser('captain', 'secret');
  const [record, old] = await service.createApiKeyWithMetadata(userId, 'ci', 'notes', { scopes: ['read'] });
  const [rotated, fresh] = await service.rotateApiKey(record.keyId);
  expect(rotated).toEqual(record);
  expect(fresh).not.toBe(old);
  trial.now += 9_999;
  expect(await service.authenticateApiKey(old)).toMatchObject({ keyId: record.keyId });
  expect(await service.authenticateApiKey(fresh)).toMatchObject({ keyId: record.keyId });
  trial.now += 1;
  expect(await service.authenticateApiKey(old)).toBeUndefined();
  expect(await service.authenticateApiKey(fresh)).toMatchObject({ keyId: record.keyId });
  expect(new TextDecoder().decode(await service.decryptApiKeyMetadata(rotated))).toBe('notes');
});

test('a second rotation ends the oldest token, and one without overlap every old one', async () => {
  const { service } = new TrialAuth();
  const { userId } = await service.createUser('captain', 'secret');
  const [{ keyId }, first] = await service.createApiKey(userId);
  const [, second] = await service.rotateApiKey(keyId);
  const [, third] = await service.rotateApiKey(keyId);
  const valid = async (): Promise<boolean[]> =>
    Promise.all(
      [first, second, third].map(async (token) => (await service.authenticateApiKey(token)) !== undefined),
    );
  expect(await valid()).toEqual([false, true, true]);
  await service.rotateApiKey(keyId, { overlapMs: 0 });
  expect(await valid()).toEqual([false, false, false]);
});

test('use is recorded at most once in the interval, and no check waits for it', async () => {
  const trial = new TrialAuth({ lastUsedIntervalMs: 60_000 });
  const { service, engine } = trial;
  const { userId } = await service.createUser('captain', 'secret');
  const [, token] = await service.createApiKey(userId);
  const before = engine.batches.length;
  const first = trial.now;
  for (let use = 0; use < 1_000; use += 1) await service.authenticateApiKey(token);
  await service.settled();
  expect(engine.batches).toHaveLength(before + 1);
  trial.now += 59_999;
  expect(await service.authenticateApiKey(token)).toMatchObject({ lastUsed: first });
  trial.now += 1;
  expect(await service.authenticateApiKey(token)).toMatchObject({ lastUsed: first + 60_000 });
  await service.settled();
  expect(engine.batches).toHaveLength(before + 2);
  expect(await service.listApiKeys(userId)).toMatchObject([{ lastUsed: first + 60_000 }]);

  // A store that never responds delays no check.
  trial.now += 60_000;
  engine.submitBatch = () => new Promise(() => undefined);
  expect(await service.authenticateApiKey(token)).toBeDefined();
  expect(await service.authenticateApiKey(token)).toBeDefined();
});

test('a use that is recorded late does not bring a revoked key back', async () => {
  const { service, engine } = new TrialAuth();
  const { userId } = await service.createUser('captain', 'secret');
  const [{ keyId }, token] = await service.createApiKey(userId);
  const submitBatch = engine.submitBatch.bind(engine);
  engine.submitBatch = async (commands) => {
    await new Promise((resolve) => setImmediate(resolve));
    return submitBatch(commands);
  };
  const use = service.authenticateApiKey(token);
  expect(await service.revokeApiKey(keyId)).toBe(true);
  expect(await use).toBeDefined();
  await service.settled();
  expect(await service.authenticateApiKey(token)).toBeUndefined();
});

test('no token is issued for a key that has expired', async () => {
  const trial = new TrialAuth();
  const { service } = trial;
  const { userId } = await service.createUser('captain', 'secret');
  for (const expiresAt of [1, Math.floor(trial.now / 1_000) + 3_600, trial.now - 1, trial.now])
    await expect(service.createApiKey(userId, 'ci', { expiresAt })).rejects.toThrow('must be in the future');
  expect(await service.listApiKeys(userId)).toEqual([]);
  const [{ keyId }] = await service.createApiKey(userId, 'ci', { expiresAt: trial.now + 1_000 });
  const seconds = Math.floor(trial.now / 1_000) + 3_600;
  expect((await rejection(service.updateApiKey(keyId, { expiresAt: seconds }))).message).toContain(
    'looks like seconds',
  );
  trial.now += 1_000;
  await expect(service.rotateApiKey(keyId)).rejects.toMatchObject({ code: 'AUTH_API_KEY_EXPIRED' });
  await service.updateApiKey(keyId, { expiresAt: 'never' });
  const [, token] = await service.rotateApiKey(keyId);
  expect(await service.authenticateApiKey(token)).toMatchObject({ keyId });
});

test('label, scopes, expiry time and metadata can be changed, each without the others', async () => {
  const trial = new TrialAuth();
  const { service } = trial;
  const { userId } = await service.createUser('captain', 'secret');
  const expiresAt = trial.now + 1_000;
  const [{ keyId }, token] = await service.createApiKeyWithMetadata(userId, 'ci', 'notes', { expiresAt });
  await service.authenticateApiKey(token);
  const changes = [
    { label: 'deploy' },
    { scopes: ['read'] },
    { expiresAt: expiresAt + 1 },
    { metadata: 'new' },
  ];
  for (const change of changes) {
    const [before] = await service.listApiKeys(userId);
    const after = await service.updateApiKey(keyId, change);
    expect(after).toEqual({ ...before, ...change, metadata: after.metadata });
    expect(await service.listApiKeys(userId)).toEqual([after]);
    expect(new TextDecoder().decode(await service.decryptApiKeyMetadata(after))).toBe(
      change.metadata ?? 'notes',
    );
  }
  trial.now = expiresAt;
  expect(await service.authenticateApiKey(token, { scopes: ['read'] })).toMatchObject({ label: 'deploy' });
  expect(await service.updateApiKey(keyId, { metadata: '' })).toMatchObject({ metadata: undefined });
  for (const change of [{ expiresAt: 5 }, { scopes: [''] }, { label: 'x'.repeat(257) }])
    expect(await rejection(service.updateApiKey(keyId, change))).toMatchObject({ code: 'VALIDATION_RANGE' });
  expect(await rejection(service.updateApiKey(keyId, { name: 'x' } as never))).toBeInstanceOf(TypeError);
  const holes = Object.assign(['read'], { length: 3 });
  expect(await rejection(service.updateApiKey(keyId, { scopes: holes }))).toBeInstanceOf(TypeError);
  const unknown = service.updateApiKey('key-0123456789abcdef', {});
  expect(await rejection(unknown)).toMatchObject({ code: 'AUTH_API_KEY_NOT_FOUND' });
});

test('all keys of a user are revoked as one batch, by themselves or with a new password', async () => {
  const trial = new TrialAuth();
  const { service, engine } = trial;
  const { userId } = await service.createUser('captain', 'first');
  const other = await service.createUser('other', 'secret');
  const [, kept] = await service.createApiKey(other.userId);
  const before = trial.keys();
  const ways = [
    async () => expect(await service.revokeApiKeys(userId)).toBe(2),
    async () => service.changePassword('captain', 'first', 'second', { revokeApiKeys: true }),
    async () => service.resetPassword(userId, 'third', { revokeApiKeys: true }),
  ];
  for (const way of ways) {
    const tokens = [
      (await service.createApiKeyWithMetadata(userId, 'a', 'notes'))[1],
      (await service.createApiKey(userId))[1],
    ];
    await way();
    for (const token of tokens) expect(await service.authenticateApiKey(token)).toBeUndefined();
    expect(trial.keys()).toEqual(before);
  }
  const batches = engine.batches.length;
  expect([await service.revokeApiKeys(userId), await service.revokeApiKeys('nobody')]).toEqual([0, 0]);
  expect(engine.batches).toHaveLength(batches);
  expect(await service.authenticateApiKey(kept)).toBeDefined();
});

test('the store drops a key a month after it expires, with all that belongs to it', async () => {
  const trial = new TrialAuth();
  const { service, engine } = trial;
  const { userId } = await service.createUser('captain', 'secret');
  const [{ keyId }, token] = await service.createApiKeyWithMetadata(userId, 'ci', 'notes', {
    expiresAt: trial.now + 1,
  });
  const expiryTimes = (): unknown[] => {
    const writes = engine.batches.flat().filter(({ key }) => Buffer.from(key as Uint8Array).includes(keyId));
    const latest = new Map(writes.map((write) => [Buffer.from(write.key as Uint8Array).toString(), write]));
    return [...latest.values()].map((write) => ('expiresAt' in write ? write.expiresAt : 'none'));
  };
  const month = 30 * 86_400_000;
  expect(expiryTimes()).toEqual([1, 1, 1].map((after) => trial.now + after + month));
  await service.authenticateApiKey(token);
  await service.settled();
  expect(expiryTimes()).toEqual([1, 1, 1].map((after) => trial.now + after + month));
  await service.updateApiKey(keyId, { expiresAt: 'never' });
  expect(expiryTimes()).toEqual([undefined, undefined, undefined]);
});

test('what is read to check a token does not grow with the metadata of the key', async () => {
  const { service, engine } = new TrialAuth();
  const { userId } = await service.createUser('captain', 'secret');
  const reads: number[] = [];
  const getEntry = engine.getEntry.bind(engine);
  engine.getEntry = (key) => {
    const entry = getEntry(key);
    reads.push(entry?.value.length ?? 0);
    return entry;
  };
  const sizes = [];
  for (const metadata of ['', 'x'.repeat(100_000)]) {
    const [{ keyId }] = await service.createApiKeyWithMetadata(userId, 'ci', metadata);
    reads.length = 0;
    await service.authenticateApiKey(`${keyId}.${'0'.repeat(64)}`);
    sizes.push([...reads]);
  }
  expect(sizes[0]).toHaveLength(1);
  expect(sizes[1]).toEqual(sizes[0]);
});

test('keys are made for users that exist, and rotated if they exist themselves', async () => {
  const { service } = new TrialAuth();
  for (const userId of ['usr-0123456789abcdef', 'captain', '']) {
    expect(await rejection(service.createApiKey(userId))).toMatchObject({ code: 'AUTH_USER_NOT_FOUND' });
  }
  for (const keyId of ['key-0123456789abcdef', 'deploy', '']) {
    expect(await rejection(service.rotateApiKey(keyId))).toMatchObject({ code: 'AUTH_API_KEY_NOT_FOUND' });
    expect(await service.revokeApiKey(keyId)).toBe(false);
  }
});
