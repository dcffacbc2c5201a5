/** Proves that nothing is stored unencrypted in an encrypted collection, unless its definition says so. */
import { describe, expect, test } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';

interface Patient {
  readonly id: number;
  readonly name: string;
}

const key = ({ id }: Patient): number => id;
const of = ({ name }: Patient): string => name;
const keyed = (byte: number) => ({ key, encryption: { masterKey: new Uint8Array(32).fill(byte) } });
const [ADA, EVE] = [1, 2].map((id) => ({ id, name: `secret ${id}` })) as [Patient, Patient];
const NO_KEY = { code: 'CRYPTO_KEY_UNKNOWN' };

describe.for(LOCATIONS)('in %s', (location) => {
  test('a writer without the key is refused, whenever it has opened the collection', async () => {
    const [db, other] = await handlesAt(location);
    const early = await other.collection('patients', { key });
    await early.put({ id: 0, name: 'public' });
    const patients = await db.collection('patients', keyed(1));
    for (const keyless of [early, await other.collection('patients', { key })])
      for (const write of [
        () => keyless.put(EVE),
        () => keyless.add(EVE),
        () => keyless.putMany([EVE]),
        () => keyless.update(0, () => ({ ...EVE, id: 0 })),
        () => keyless.transaction((tx) => tx.put(EVE)),
      ])
        await expect(write()).rejects.toMatchObject(NO_KEY);
    await expect((await other.collection('patients', keyed(2))).put(EVE)).rejects.toMatchObject(NO_KEY);
    await patients.put(ADA);
    expect(await patients.keys().toArray()).toEqual([0, 1]);
    expect(Buffer.concat((await db.store.entries().toArray()).flat()).includes('secret')).toBe(false);
  });

  test('so it is if the catalog lacks the mark, which the next write restores', async () => {
    const [db, other] = await handlesAt(location);
    const early = await other.collection('patients', { key });
    const patients = await db.collection('patients', keyed(1));
    await patients.put(ADA);
    expect(await db.store.consume('collections/patients/d#/catalog')).toBeDefined();
    await early.put({ id: 9, name: 'public' });
    for (const options of [{ key }, keyed(2)])
      await expect((await other.collection('patients', options)).put(EVE)).rejects.toMatchObject(NO_KEY);
    await patients.put(ADA);
    await expect(early.put(EVE)).rejects.toMatchObject(NO_KEY);
  });
});

test('an index has to accept that its terms are readable', async () => {
  const [db] = await handlesAt('memory');
  for (const name of [of, { of }, { of, plaintext: false }, { each: () => [], standby: true }])
    await expect(db.collection('patients', { ...keyed(1), indexes: { name } })).rejects.toThrow(
      'plaintext: true',
    );
  const patients = await db.collection('patients', {
    ...keyed(1),
    indexes: { name: { of, plaintext: true } },
  });
  await patients.put(ADA);
  expect(await patients.by.name.get(ADA.name)).toEqual(ADA);
});

test('a new key is accepted after a rotation, or once the collection is deleted', async () => {
  const [db] = await handlesAt('memory');
  const [first, second] = [keyed(1), keyed(2)].map(({ encryption }) => encryption.masterKey);
  await (await db.collection('patients', keyed(1))).put(ADA);
  await db.collection('patients', {
    key,
    encryption: { masterKey: { writing: second!, reading: [first!] } },
  });
  expect(await (await db.collection('patients', keyed(2))).put(EVE)).toBe(EVE.id);
  await db.store.clear({ prefix: 'collections/patients/' });
  expect(await (await db.collection('patients', keyed(3))).put(EVE)).toBe(EVE.id);
});
