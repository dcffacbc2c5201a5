/** Time and positions are the store's, in every location. */
import { describe, expect, test } from 'vitest';

import { handlesAt, LOCATIONS } from '../locations.ts';

describe.for(LOCATIONS)('in %s', (location) => {
  test('a watch resumes at a position that has been text', async () => {
    const [db, other] = await handlesAt(location);
    const changes = db.watch();
    await db.put('first', 1);
    await other.put('second', 2);
    const { sequence } = (await changes.next()).value!;
    const resumed = db.watch({ since: String(sequence) });
    expect(resumed.position).toBe(sequence);
    expect((await resumed.next()).value).toMatchObject({ key: 'second' });
  });
});
