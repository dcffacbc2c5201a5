/** Proves that a transaction of a database recognises its own outside writes, also through another handle. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { open } from '@htkv/open';
import { expect, onTestFinished, test } from 'vitest';

test('db.put instead of tx.put stops the transaction early', async () => {
  const directory = freshDirectory();
  const handles = [await open(directory), await open(directory)] as const;
  for (const db of handles) {
    onTestFinished(() => db.close());
    const done = handles[0].transaction(async (tx) => {
      await db.put('stock', ((await tx.get<number>('stock')) ?? 100) - 1);
      await tx.put('order', 1);
    });
    await expect(done).rejects.toMatchObject({ details: { attempts: 10, outsideWrite: true } });
  }
});
