/** What a program says about a collection, and what `indexed` is given for that. */
import { createHash } from 'node:crypto';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';
import { checkKnownOptions, type KeyPart } from '@htkv/store';
import { checkFunction, checkInteger, isPromise, kindOf, shown } from '@htkv/store/internal';

import { INDEX_VERSIONS } from '../catalog/catalog.ts';
import {
  checkDefinition,
  type CheckedDefinition,
  type IndexDefinition,
  type Terms,
} from '../catalog/definitions.ts';
import type { EncryptionOptions } from '../encodings/encrypted.ts';
import { presentItems } from '../encodings/extent.ts';
import { isPlainObject } from '../encodings/structured.ts';
import { validatorOf, type Schema, type Validate } from '../schemas/schema.ts';
import { documentFormat, type DocumentFormat } from './document-format.ts';
import { partsOf, type CollectionKey, type KeyInput, type Term } from './keys.ts';
import { guardedMigration } from './migration.ts';

/** `undefined` and `null` leave the document out of the index, as does an `undefined` part of a compound term. */
type Of<Document> = (document: Document) => Term | null | undefined;
type Each<Document> = (document: Document) => Iterable<Term | null | undefined> | null | undefined;

/**
 * A function that returns a document's index term, optionally with index options. It must depend only on the
 * document.
 */
type IndexOption<Document> =
  | Of<Document>
  | (Pick<IndexDefinition<Document>, 'unique' | 'version' | 'standby'> & {
      /** Accepts that the terms are stored unencrypted. An index of an encrypted collection requires it. */
      readonly plaintext?: boolean | undefined;
    } & (
        | { readonly of: Of<Document>; readonly each?: undefined }
        | { readonly each: Each<Document>; readonly of?: undefined }
      ));

type CollectionIndexes<Document> = Readonly<Record<string, IndexOption<Document>>>;

type StoredTerm<Given> = Given extends readonly unknown[]
  ? { readonly [At in keyof Given]: Exclude<Given[At], undefined> }
  : NonNullable<Given>;

/**
 * The term type of each index. If the document type is passed explicitly, TypeScript cannot infer the
 * indexes, and any index is accepted.
 */
export type TermsOf<Indexes> = [keyof Indexes] extends [never]
  ? Record<string, NonNullable<KeyPart> | readonly [KeyPart, ...KeyPart[]]>
  : { [Name in keyof Indexes]: TermOf<Indexes[Name]> };

type TermOf<Index> = Index extends
  | ((document: never) => infer Given)
  | { readonly of: (document: never) => infer Given }
  ? StoredTerm<Given>
  : Index extends { readonly each: (document: never) => Iterable<infer Given> | null | undefined }
    ? StoredTerm<Given>
    : never;

export interface UnchangedIndexes {
  /** Must be the collection's `version`, so that the statement does not carry over to the next. */
  readonly version: number;
  /** The oldest version in which the terms were the same. Default: the one before. */
  readonly since?: number | undefined;
  readonly names: readonly string[];
}

export interface CollectionOptions<Document, Key extends KeyInput, Indexes, Input> {
  /** Validates each document before it is written. The schema's output is stored. */
  readonly schema?: Schema<Input, Document> | undefined;
  /** Derives the key from a document. By default, each new document gets a sortable id. */
  readonly key?: ((document: Document) => Key) | undefined;
  readonly indexes?: (Indexes & CollectionIndexes<Document>) | undefined;
  /** The default time to live in milliseconds. `put` and `add` can override it. */
  readonly ttl?: number | undefined;
  /**
   * The version of the document format. Raise it when the format changes, which rebuilds the indexes except for
   * `unchangedIndexes`. Requires `migrate`. Default: 0.
   */
  readonly version?: number | undefined;
  /**
   * Upgrades a document that was stored with a lower `version`. It runs on every read of such a document, and
   * must depend only on its arguments. Annotate `document` with its old type.
   */
  migrate?(this: void, document: unknown, version: number): NoInfer<Input>;
  /** The indexes that are kept instead of rebuilt, because `migrate` changes none of their terms. That is checked in the background. */
  readonly unchangedIndexes?: UnchangedIndexes | undefined;
  readonly compression?: boolean | undefined;
  /**
   * Encrypts documents. With `required`, reading an unencrypted document fails, so set that only on a new
   * collection or after `reencode()`.
   */
  readonly encryption?:
    | (Pick<EncryptionOptions, 'masterKey'> & { readonly required?: boolean | undefined })
    | undefined;
}

/** Accepts options only if their `key` function may return an array of one part. */
export type ShortKeyOption<Key> = { readonly key: unknown } & ([Key] extends [CollectionKey]
  ? never
  : unknown);

export interface Declaration {
  /** What the keys of its documents begin with. */
  readonly prefix: string;
  readonly format: DocumentFormat;
  readonly definitions: Map<string, CheckedDefinition>;
  readonly validate: Validate;
  readonly keyOf: ((document: unknown) => unknown) | undefined;
  readonly ttl: number | undefined;
}

const NAMES = [
  'schema',
  'key',
  'indexes',
  'ttl',
  'version',
  'migrate',
  'unchangedIndexes',
  'compression',
  'encryption',
];
const VERSION_MAX = 2 ** 32 - 1;

/** Throws a `TypeError` or `RangeError`, and `CRYPTO_KEY_INVALID`. */
export function checkDeclaration(
  name: string,
  options: CollectionOptions<unknown, KeyInput, unknown, unknown>,
): Declaration {
  if (typeof name !== 'string')
    throw new ArgumentTypeError(`the collection name must be a string, received ${kindOf(name)}`);
  checkKnownOptions(options, NAMES, 'options');
  const { key, indexes = {}, ttl, version = 0, migrate, compression = false, encryption } = options;
  if (key !== undefined) checkFunction(key, 'key');
  if (migrate !== undefined) checkFunction(migrate, 'migrate');
  checkInteger('version', version, migrate === undefined ? 0 : 1, VERSION_MAX);
  if (version > 0 && migrate === undefined)
    throw new ArgumentTypeError(
      'a collection with a version above 0 requires a migrate function; ' +
        'pass migrate: (old) => old only if all older versions have the format of this one',
    );
  if (ttl !== undefined) checkInteger('ttl', ttl, 1, Number.MAX_SAFE_INTEGER);
  if (typeof compression !== 'boolean')
    throw new ArgumentTypeError(`compression must be a boolean, received ${shown(compression)}`);
  if (encryption !== undefined) checkKnownOptions(encryption, ['masterKey', 'required'], 'encryption');
  const { required = false } = encryption ?? {};
  if (typeof required !== 'boolean')
    throw new ArgumentTypeError(`encryption.required must be a boolean, received ${shown(required)}`);
  if (!isPlainObject(indexes))
    throw new ArgumentTypeError(`the indexes must be an object, received ${kindOf(indexes)}`);
  const prefix = `collections/${escaped(name)}/d/`;
  const validate = validatorOf(options.schema);
  const definitions = Object.entries(indexes).map(([each, index]) => {
    const checked = checkDefinition(each, definitionOf(each, index, version, encryption !== undefined));
    const source = hashOf(typeof index === 'function' ? index : (index.of ?? index.each), migrate);
    return [each, { ...checked, source }] as const;
  });
  return {
    prefix,
    format: documentFormat({
      version,
      migrate: migrate && guardedMigration(migrate, validate, key),
      validate,
      compression,
      encryption: encryption && { masterKey: encryption.masterKey, context: prefix },
      requiresEncryption: required,
    }),
    definitions: withUnchanged(new Map(definitions), options.unchangedIndexes, version),
    validate,
    keyOf: key,
    ttl,
  };
}

function withUnchanged(
  definitions: Declaration['definitions'],
  unchanged: UnchangedIndexes | undefined,
  version: number,
): Declaration['definitions'] {
  if (unchanged === undefined) return definitions;
  checkKnownOptions(unchanged, ['version', 'since', 'names'], 'unchangedIndexes');
  checkInteger('unchangedIndexes.version', unchanged.version, 1, VERSION_MAX);
  if (unchanged.version !== version)
    throw new ArgumentRangeError(
      `unchangedIndexes is about version ${unchanged.version}, but the collection has version ${version}; ` +
        'list the indexes that this version leaves unchanged, or remove the option',
    );
  const { since = version - 1, names } = unchanged;
  checkInteger('unchangedIndexes.since', since, 0, version - 1);
  if (!Array.isArray(names))
    throw new ArgumentTypeError(`unchangedIndexes.names must be an array, received ${kindOf(names)}`);
  for (const name of names as readonly string[]) {
    const definition = definitions.get(name);
    if (definition === undefined)
      throw new ArgumentTypeError(
        `unchangedIndexes.names must list indexes of the collection, received ${shown(name)}`,
      );
    // An index whose own version was raised has a new function.
    const keeps = (stored: number): boolean =>
      stored >= since * INDEX_VERSIONS && (definition.version - stored) % INDEX_VERSIONS === 0;
    definitions.set(name, { ...definition, keeps });
  }
  return definitions;
}

function hashOf(...functions: readonly unknown[]): string {
  return createHash('sha256').update(functions.join('\n')).digest('hex').slice(0, 12);
}

/** Without `/`, so that no name continues another, and without half of a surrogate pair, which UTF-8 lacks. */
function escaped(name: string): string {
  return name.replaceAll(
    /[%/\p{Surrogate}]/gu,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

function definitionOf(
  name: string,
  index: IndexOption<unknown>,
  documentVersion: number,
  isEncrypted: boolean,
): IndexDefinition<unknown> {
  const what = `the index ${JSON.stringify(name)}`;
  const given = typeof index === 'function' ? { of: index } : index;
  checkKnownOptions(given, ['of', 'each', 'unique', 'version', 'standby', 'plaintext'], what);
  const { plaintext = false, ...definition }: Exclude<IndexOption<unknown>, Of<unknown>> = given;
  const { of, each, version = 0 } = definition;
  if (typeof plaintext !== 'boolean')
    throw new ArgumentTypeError(`\`plaintext\` in ${what} must be a boolean`);
  if (isEncrypted && !plaintext)
    throw new ArgumentTypeError(
      `${what} would store its terms unencrypted in an encrypted collection; define it as { of, plaintext: true } to accept that, or remove it`,
    );
  checkFunction(of ?? each, `\`of\` or \`each\` in ${what}`);
  checkInteger(`the version of ${what}`, version, 0, INDEX_VERSIONS - 1);
  const allOf = (document: unknown): Terms[] => {
    const terms = each!(document) ?? [];
    // A text is iterable too.
    if (typeof terms === 'object' && Symbol.iterator in terms) {
      const present = Array.isArray(terms) ? (presentItems(terms) as typeof terms) : terms;
      return Array.from(present, termsOf).filter((parts) => parts !== undefined);
    }
    throw new ArgumentTypeError(
      `${what} must return an array, received ${isPromise(terms) ? 'a promise' : kindOf(terms)}`,
    );
  };
  return {
    ...definition,
    version: documentVersion * INDEX_VERSIONS + version,
    of: of && ((document: unknown) => termsOf(of(document))),
    each: each && allOf,
  } as IndexDefinition<unknown>;
}

function termsOf(term: Term | null | undefined): Terms | undefined {
  if (term === undefined || term === null) return undefined;
  const parts = partsOf(term);
  return parts.includes(undefined as never) ? undefined : parts;
}
