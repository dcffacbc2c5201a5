/** A retry that reads through requests asks at once for what the lost attempt has read. That must not hide a callback's own write. */
import { expect, test } from 'vitest';

import { handlesAt, isRemote, LOCATIONS } from '../locations.ts';

test.for(LOCATIONS)('in %s, every attempt sees a write that the callback has awaited', async (location) => {
  const [db, other] = await handlesAt(location);
  for (const isFirstRead of [false, true]) {
    const seen: unknown[] = [];
    await db.transaction(async (tx) => {
      if (!isFirstRead) await tx.get('spoilt');
      await tx.outside(() => db.put('own', tx.attempt));
      seen.push(await tx.get('own'));
      await tx.get('spoilt');
      // The third attempt has a reservation.
      if (tx.attempt < 3) await tx.outside(() => other.put('spoilt', tx.attempt));
      await tx.put('result', 1);
    });
    expect(seen).toEqual([1, 2, 3]);
  }
});

test.for(LOCATIONS)(
  'in %s, a result or error never rests on a key that was read ahead too early',
  async (location) => {
    const [db, other] = await handlesAt(location);
    for (const ending of ['write', 'return', 'throw']) {
      const seen = await db.transaction(async (tx) => {
        await tx.get('spoilt');
        // A remote store does not order these two.
        const written = tx.outside(() => db.put('own', tx.attempt));
        if (isRemote(location)) await written;
        const [own] = await Promise.all([tx.get<number>('own'), written]);
        if (tx.attempt === 1) await tx.outside(() => other.put('spoilt', ending));
        if (tx.attempt === 1 || ending === 'write') await tx.put('result', 1);
        if (own !== tx.attempt && ending === 'throw') throw new Error('missed its own write');
        return own === tx.attempt;
      });
      expect(seen).toBe(true);
    }
  },
);
