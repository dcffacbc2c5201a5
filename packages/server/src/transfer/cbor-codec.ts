/** `cbor-x`, set up for files of entries. */
import { CBOR_FORM } from '@htkv/transfer/internal';
import { Encoder } from 'cbor-x';

export const cbor: Encoder = new Encoder(CBOR_FORM);
