/** `inspect manifest`: prints the newest valid manifest of a store. */
import { Buffer } from 'node:buffer';

import type { Command } from 'commander';

import {
  addStoreCommand,
  dataDirOf,
  jsonOption,
  type CommandContext,
  type JsonOption,
} from '../context/command-context.ts';
import { factsOf, grouped, readableBytes, readableTime, tableOf } from '../print/plain-table.ts';
import { logSizeFor } from '../store/log-size.ts';
import { noManifest } from '../terminal/failure.ts';
import { withoutControls } from '../terminal/printable.ts';

const EXAMPLE = `htkvctl inspect manifest ./kv-data`;

export function describeInspectManifest(inspect: Command, context: CommandContext): void {
  addStoreCommand(inspect, 'manifest', EXAMPLE)
    .summary('show the manifest')
    .description('Show the newest valid manifest, which lists the segments of the log and their sizes.')
    .argument('[dir]', 'store directory (same as --data-dir)')
    .addOption(jsonOption('the manifest as one line of JSON'))
    .action(async (directory: string | undefined, options: JsonOption, command: Command) => {
      const { stdout, style } = context;
      const { STATE_NAMES, inspectFiles } = await import('@htkv/engine/internal');
      const inspection = inspectFiles(dataDirOf(command, context, directory));
      const { manifest, damagedManifest } = inspection;
      // Without a valid manifest, only a damaged or missing one can be reported.
      if (manifest === undefined) throw damagedManifest ?? noManifest(inspection.directory);
      const { identity, generation, clean, pageLog2, keyHashSeed, segments, ...numbers } = manifest;
      const storeId = Buffer.from(identity.storeId).toString('hex');
      const { nextSegmentId, nextValueId, highestVersion, lastSequence, clockHighWater } = numbers;
      const named = segments.map(({ segmentId, state, ...entry }) => ({
        segment: segmentId,
        ...entry,
        state: STATE_NAMES[state],
      }));
      if (options.json === true) {
        const shown = {
          path: inspection.manifestPath,
          generation,
          clean,
          storeId,
          pageBytes: 2 ** pageLog2,
          maxLogSize: logSizeFor(manifest),
          keyHashSeed,
          nextSegmentId,
          nextValueId,
          highestVersion,
          lastSequence,
          clockHighWater,
          segments: named,
          newerDamaged: damagedManifest?.message,
        };
        await stdout.writeJson(shown);
        return;
      }
      const facts: [string, string][] = [
        ['file', withoutControls(inspection.manifestPath ?? '')],
        ['generation', grouped(generation)],
        ['closed in good order', clean ? 'yes' : 'no, or open now'],
        ['store id', storeId],
        ['page', `${grouped(2 ** pageLog2)} bytes`],
        ['largest log', readableBytes(logSizeFor(manifest))],
        ['next segment', grouped(nextSegmentId)],
        ['next value file', grouped(nextValueId)],
        ['highest version', grouped(highestVersion)],
        ['last sequence', grouped(lastSequence)],
        ['latest time acted on', readableTime(clockHighWater)],
      ];
      if (damagedManifest !== undefined) {
        facts.push(['newer, damaged', style.bad(withoutControls(damagedManifest.message))]);
      }
      await stdout.write(factsOf(facts, style));
      const columns = ['segment', 'state', 'proven bytes', 'sequences', 'records', 'deletes', 'chain'].map(
        (title) => ({ title, align: title === 'state' ? ('left' as const) : ('right' as const) }),
      );
      const rows = named.map((entry) => [
        grouped(entry.segment),
        entry.state,
        grouped(entry.bytes),
        `${entry.firstSequence}-${entry.lastSequence}`,
        grouped(entry.recordCount),
        grouped(entry.deleteCount),
        entry.chain.toString(16).padStart(8, '0'),
      ]);
      await stdout.write(await tableOf(columns, rows, style));
    });
}
