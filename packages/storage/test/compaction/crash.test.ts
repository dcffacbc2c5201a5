/**
 * Proves that a crash before any call of the file system, while segments are emptied and removed, while a checkpoint is
 * taken beside that, leaves a store with everything that was acknowledged and
 * nothing that was deleted: with each choice of what was not synced, after a kill, and after a kill and a power failure.
 * Below full scale only some calls are taken; `ScriptedRun` says which, also of the calls of a recovery.
 */
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { ScriptedRun } from '../crash/scripted-run.ts';
import { shortScripts } from './crash-scripts.ts';

test.for(shortScripts)(
  'a crash at a call to the disk is survived while $name',
  ({ name, depth, removed, run }) => {
    const scripted = new ScriptedRun(name, {}, depth, true);
    run(scripted);
    scripted.requireSound();
    expect(scripted.segmentsRemoved).toBeGreaterThanOrEqual(removed);
    if (IS_FULL_SCALE) expect(scripted.states).toBeGreaterThan(scripted.calls);
  },
);
