/** Checks the order in which the root changelog lists the notes of a release. */
import { expect, test } from 'vitest';

import { sectionsOf } from '../../../.ci/changelog.ts';

test('a release opens with features, then fixes of data loss, then required actions', () => {
  const notes = [
    { summary: 'A message is clearer.', isFeature: false },
    { summary: '**When you upgrade:** restart.', isFeature: true },
    { summary: '**Data loss:** a write was lost.', isFeature: false },
    { summary: 'There are queues.', isFeature: true },
  ];
  expect(sectionsOf(notes)).toEqual([
    '### Highlights\n\n- There are queues.',
    '### Data loss and access fixes\n\n- **Data loss:** a write was lost.',
    '### Required actions\n\n- **When you upgrade:** restart.',
    '### Other changes\n\n- A message is clearer.',
  ]);
  expect(sectionsOf([])).toEqual([]);
});
