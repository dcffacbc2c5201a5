/** `space`: prints a bar for each segment with its shares of live data, tombstones and garbage. */
import type { Command } from 'commander';
import type { SegmentSpace } from '@htkv/engine/internal';

import {
  addStoreCommand,
  dataDirOf,
  jsonOption,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { readableBytes } from '../print/plain-table.ts';
import { shownState } from '../print/segment-table.ts';

const BAR_CELLS = 40;
/** From live data to garbage; the characters differ, so colours are not needed. */
const PARTS = [
  { figure: 'liveBytes', cell: '█', name: 'live' },
  { figure: 'tombstoneBytes', cell: '▓', name: 'tombstones' },
  { figure: 'deadBytes', cell: '░', name: 'dead' },
  { figure: 'otherBytes', cell: '·', name: 'headers and padding' },
] as const;

const EXAMPLE = `htkvctl space ./kv-data`;

export const addSpace: CommandDefinition = (program, context) => {
  addStoreCommand(program, 'space', EXAMPLE)
    .summary('show live data and garbage per segment')
    .description(
      'Show how much of each segment is live entries, tombstones (deletion markers), dead ' +
        'records and overhead. Reads the whole log and keeps all keys in memory. Large ' +
        'values stored in separate files are not counted.',
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
    .addOption(jsonOption('one line of JSON for each segment'))
    .action(async (directory: string | undefined, options: JsonOption, command: Command) => {
      const { stdout, style } = context;
      const dataDir = dataDirOf(command, context, directory);
      const { spaceOfSegments } = await import('@htkv/engine/internal');
      const segments = spaceOfSegments(dataDir);
      if (options.json === true) {
        for (const { segmentId, ...space } of segments) {
          await stdout.writeJson({ segment: segmentId, ...space });
        }
        return;
      }
      const legend = PARTS.map(({ cell, name }) => `${cell} ${name}`).join('  ');
      await stdout.write(`${style.dim(legend)}\n`);
      for (const segment of segments) await stdout.write(`${spaceLine(segment)}\n`);
    });
};

function spaceLine(segment: SegmentSpace): string {
  const { segmentId, state, fileBytes, liveBytes } = segment;
  const share = fileBytes === 0 ? 0 : Math.floor((liveBytes / fileBytes) * 100);
  const name = String(segmentId).padStart(5, '0');
  return `${name} ${spaceBar(segment)} ${String(share).padStart(3)}% live of ${readableBytes(fileBytes)}, ${shownState(state)}`;
}

/** A bar with proportional parts, rounded so that it has its full length and every part that is not empty has a cell. */
export function spaceBar(segment: SegmentSpace): string {
  const total = PARTS.reduce((sum, { figure }) => sum + segment[figure], 0);
  if (total === 0) return ' '.repeat(BAR_CELLS);
  const cells = PARTS.map(({ figure }) => {
    const exact = (segment[figure] / total) * BAR_CELLS;
    return segment[figure] === 0 ? 0 : Math.max(1, Math.round(exact));
  });
  const largest = cells.indexOf(Math.max(...cells));
  cells[largest]! += BAR_CELLS - cells.reduce((sum, count) => sum + count, 0);
  return PARTS.map(({ cell }, index) => cell.repeat(cells[index]!)).join('');
}
