/** The file formats in which entries are exported, and how one is chosen. */
import { Option } from 'commander';

import type { TransferEntry } from '@htkv/transfer/internal';

import type { ReadWritten } from './begun-file.ts';

export type ExportFormat = 'jsonl' | 'json' | 'csv' | 'cbor';

export interface EntryEncoder {
  /** What comes before the first entry, between two entries, and after the last one. */
  readonly start?: string;
  readonly between?: string;
  readonly end?: string;
  /** The result is borrowed until it is written. */
  readonly encode: (entry: TransferEntry) => Uint8Array | string;
  /** Set if the format has no versions. */
  readonly lacksVersions?: true;
  /** Absent where an export cannot be continued. */
  readonly readWritten?: ReadWritten;
}

export function exportFormatOption(): Option {
  const words = 'output format; defaults to csv or cbor for those file extensions, otherwise jsonl';
  return new Option('-f, --format <format>', words).choices(['jsonl', 'json', 'csv', 'cbor']);
}

/** The requested format, else the one that the file name implies. A name that ends in `.json` has lines of JSON. */
export function formatFor(asked: ExportFormat | undefined, path: string | undefined): ExportFormat {
  if (asked !== undefined) return asked;
  const name = path?.toLowerCase().replace(/\.gz$/, '') ?? '';
  if (name.endsWith('.csv')) return 'csv';
  return name.endsWith('.cbor') ? 'cbor' : 'jsonl';
}

/** Loads the encoder of a format on demand. */
export async function encoderOf(format: ExportFormat): Promise<EntryEncoder> {
  if (format === 'cbor') {
    const { encodeCborEntry, readWrittenCbor } = await import('./cbor-sequence.ts');
    return { encode: encodeCborEntry, readWritten: readWrittenCbor };
  }
  if (format === 'csv') {
    const { CsvEncoder } = await import('./csv-rows.ts');
    return new CsvEncoder();
  }
  const { encodeJsonLine, readWrittenLines } = await import('./json-lines.ts');
  if (format === 'jsonl') return { encode: encodeJsonLine, readWritten: readWrittenLines };
  return { start: '[\n', between: ',', end: ']\n', encode: encodeJsonLine };
}
