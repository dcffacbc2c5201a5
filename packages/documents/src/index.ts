export { compressed } from './encodings/compressed.ts';
export { encrypted, reencode } from './encodings/encrypted.ts';
export type { EncryptionOptions } from './encodings/encrypted.ts';
export { structured } from './encodings/structured.ts';
export type { IndexDefinition } from './indexes/definitions.ts';
export type { DocumentIndex, IndexRange } from './indexes/document-index.ts';
export { indexed } from './indexes/indexed-store.ts';
export type { IndexedStore, IndexedTransaction } from './indexes/indexed-store.ts';
