/** What the command line and the server share. Internal: it may change in each version. */
export { MalformedFile } from '../base/entry-fault.ts';
export { HeapLimits, tooLarge } from '../base/heap-limits.ts';
export { ImportNotes } from '../base/import-notes.ts';
export type { OptionNames } from '../base/import-notes.ts';
export {
  checkedEntry,
  COUNTER_KEY,
  counterMembersOf,
  endMemberOf,
  entryFrom,
  ordinalMembersOf,
} from '../base/transfer-entry.ts';
export type { TransferEntry } from '../base/transfer-entry.ts';
export { CborEntries } from '../cbor/cbor-entries.ts';
export type { CborCodec } from '../cbor/cbor-entries.ts';
export { CBOR_FORM, cborPieces } from '../cbor/cbor-writer.ts';
export { counterEntry, counterIn, counterOf, raiseCounter, withCounter } from '../counter/version-counter.ts';
export { cellOf, firstCellOf, hasInnerFormula } from '../csv/csv-cells.ts';
export { withEnd } from '../file/export-end.ts';
export { partsOfManifest, readRedisParts, REDIS_MANIFEST } from '../file/redis-parts.ts';
export { decoderOf, readEntryFile } from '../file/entry-file.ts';
export type { EntryFileOptions } from '../file/entry-file.ts';
export { SOURCE_FORMS } from '../file/recognise-form.ts';
export type { SourceForm } from '../file/recognise-form.ts';
export { jsonEntryPieces, jsonLine, objectPieces, textOfBytes } from '../json/json-writer.ts';
export { entriesPastLoss, LostValues } from '../losses/past-loss.ts';
export type { EntrySource } from '../losses/past-loss.ts';
export { entriesOf, located } from '../parser/entry-parser.ts';
