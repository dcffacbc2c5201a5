/**
 * Proves by random lives that a watch of an engine gets every change once and in order, whatever it has gone
 * through in between, or an error if compaction has overtaken it; and nothing that a crash loses. See
 * `watch-life.ts`.
 */
import { test } from 'vitest';

import { liveLives } from './watch-life.ts';

test('a watch gets every change once and in order', () => liveLives(30));
