/** Reads the body of a file in the format `htkv-backup 1`. */
import { CBOR_FORM, CborEntries, entriesOf, ImportNotes, type TransferEntry } from '@htkv/transfer/internal';
import { Encoder } from 'cbor-x';

/** A restore has no options that a message could advise. */
const NO_OPTIONS = { form: '', formOf: () => '', key: '', value: '', charset: '', jsonValues: '' };

export function readCborEntries(body: AsyncIterable<Uint8Array>): AsyncIterable<readonly TransferEntry[]> {
  return entriesOf(
    body,
    new CborEntries(new Encoder(CBOR_FORM), { keepsVersions: true }, new ImportNotes(NO_OPTIONS)),
  );
}
