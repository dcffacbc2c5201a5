/** Reads the entries of a body as they arrive, with the reader that `htkvctl import` has. */
import {
  decoderOf,
  HeapLimits,
  MalformedFile,
  readEntryFile,
  type ImportNotes,
  type OptionNames,
  type SourceForm,
  type TransferEntry,
} from '@htkv/transfer/internal';

import type { RequestMemory } from '../access/request-memory.ts';
import { JSON_VALUE_BYTES } from '../access/request-bodies.ts';
import { invalidRequest } from '../base/http-failure.ts';
import { cbor } from './cbor-codec.ts';

export interface ImportParameters {
  readonly format?: SourceForm | 'jsonl';
  readonly key?: string;
  readonly value?: string;
  readonly charset?: string;
  readonly jsonValues?: boolean;
  readonly keepVersions?: boolean;
}

/** What the store and the server's memory allow. */
export interface ImportLimits {
  readonly held: RequestMemory;
  /** Of all bodies together. */
  readonly memoryBytes: number;
  readonly keepsTypes: boolean;
}

/** Parsing copies an entry three times: its concatenated chunks, a string, and the decoded bytes. */
const COPIES = 3;

/** What the parsers decode at a time can be a whole chunk of short entries, however little memory there is. */
const VALUES_MIN = 500_000;

export const PARAMETER_NAMES: OptionNames = {
  form: '?format',
  formOf: (form) => `?format=${form}`,
  key: '?key',
  value: '?value',
  charset: '?charset',
  jsonValues: '?jsonValues=true',
  lineBreakAdvice: 'curl -d removes line breaks, so use --data-binary @FILE or -X POST -T FILE',
};

/** Throws `SERVER_REQUEST_INVALID` at the first entry that is wrong, and says where it is; or at the end, if one is missing. */
export async function* readEntries(
  body: AsyncIterable<Uint8Array>,
  { format, key, value, charset, jsonValues = false, keepVersions = false }: ImportParameters,
  { held, memoryBytes, keepsTypes }: ImportLimits,
  notes: ImportNotes,
): AsyncGenerator<readonly TransferEntry[], void, undefined> {
  const textDecoder = charset === undefined ? undefined : decoderOf(charset);
  if (charset !== undefined && textDecoder === undefined) {
    throw invalidRequest('unknown charset; use an encoding such as windows-1252');
  }
  const valuesMax = Math.max(VALUES_MIN, Math.floor(memoryBytes / JSON_VALUE_BYTES));
  // The reader holds at most what came since its last entry, and the rest of the chunk that had it.
  let bytesSinceEntry = 0;
  const file = readEntryFile(body, {
    form: format === 'jsonl' ? 'json' : format,
    key,
    value,
    decoder: textDecoder,
    keepsJson: jsonValues,
    keepsVersions: keepVersions,
    keepsTypes,
    limits: new HeapLimits(valuesMax),
    notes,
    loadCbor: () => cbor,
    onBytes: (bytes) => {
      // One chunk is no more than the buffer of a socket; what counts is an entry that spans several.
      held.grow(bytesSinceEntry, COPIES * bytesSinceEntry);
      bytesSinceEntry += bytes;
    },
  });
  try {
    for await (const entries of file) {
      if (entries.length === 0) continue;
      if (keepVersions) notes.addUnversioned(entries);
      yield entries;
      bytesSinceEntry = 0;
      held.hold(0);
    }
    for (const folder of notes.ordinals.broken)
      notes.addLoss(
        'incomplete collections or queues',
        `the input has only a part of ${folder}; delete that prefix, and import all entries of its export`,
      );
  } catch (error) {
    throw error instanceof MalformedFile ? invalidRequest(error.message) : error;
  }
}

/** How the body was read and what was left out, for the response. */
export function linesOf({ reading, counts }: ImportNotes): string[] {
  const lines = Array.from(counts, ([what, count]) => `${what}: ${count}`);
  return reading === undefined ? lines : [reading, ...lines];
}
