/**
 * Starts the long files of each group first, so that a run does not end with one busy core. In a fresh clone, vitest
 * knows no durations and sorts by file size, but sweeps are small files.
 */
import { relative } from 'node:path';

import { BaseSequencer, type TestSpecification } from 'vitest/node';

import { root } from './run-command.ts';
import { SLOW_FILES } from './slow-files.ts';

export class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const groups = Map.groupBy(await super.sort(files), ({ project }) => project);
    return [...groups.values()].flatMap((group) => group.sort((left, right) => rankOf(left) - rankOf(right)));
  }
}

function rankOf({ moduleId }: TestSpecification): number {
  const path = relative(root, moduleId).replaceAll('\\', '/');
  if (/\.(sweep|costly)\./.test(path)) return 0;
  return SLOW_FILES.includes(path) ? 1 : 2;
}
