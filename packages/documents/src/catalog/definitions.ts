/** What a program says about its indexes. */
import { ArgumentTypeError, withoutControls } from '@htkv/state/internal';
import { checkKnownOptions, type KeyPart } from '@htkv/store';
import { checkFunction, isPromise, kindOf, lendTuple, withoutHoles } from '@htkv/store/internal';

import { isPlainObject } from '../encodings/structured.ts';

/** The values under which a document is indexed, most significant first. */
export type Terms = readonly KeyPart[];

/** Defines an index. Its function must depend only on the document. */
export type IndexDefinition<Document> = {
  /** Prevents two documents from having the same terms. */
  readonly unique?: boolean | undefined;
  /** Raise this to rebuild the index after changing its function or `unique`. Default: 0. */
  readonly version?: number | undefined;
  /** Maintain the index if it exists, but do not create it. Used in rolling deployments. */
  readonly standby?: boolean | undefined;
} & (
  | {
      /** The terms of a document; undefined to leave it out. */
      readonly of: (document: Document) => Terms | undefined;
      readonly each?: undefined;
    }
  | {
      /** Several terms for one document, such as one for each of its tags. */
      readonly each: (document: Document) => readonly Terms[];
      readonly of?: undefined;
    }
);

export interface CheckedDefinition {
  readonly name: string;
  readonly unique: boolean;
  readonly version: number;
  readonly standby: boolean;
  /** The earlier versions whose entries it keeps. */
  readonly keeps?: ((version: number) => boolean) | undefined;
  /** For a collection: the hash of the source texts of its function and of `migrate`. */
  readonly source?: string | undefined;
  /** Whether a document can have several entries. */
  readonly hasSeveral: boolean;
  /** The arrays may belong to the document, or to the program's function. Throws a `TypeError`, and what that function throws. */
  readonly partsOf: (document: unknown) => readonly Terms[];
  /** `prefix`, the terms and the zero after them, as `lendTuple` returns them. Its errors name the index. */
  readonly lend: (prefix: Uint8Array, terms: Terms) => Uint8Array;
}

/** By name. Throws a `TypeError`. */
export function checkDefinitions(definitions: unknown): Map<string, CheckedDefinition> {
  if (!isPlainObject(definitions))
    throw new ArgumentTypeError(`the indexes must be an object, received ${kindOf(definitions)}`);
  const all = Object.entries(definitions as Record<string, IndexDefinition<unknown>>);
  return new Map(all.map(([name, definition]) => [name, checkDefinition(name, definition)]));
}

export function checkDefinition(name: string, definition: IndexDefinition<unknown>): CheckedDefinition {
  const what = `the index ${JSON.stringify(name)}`;
  checkKnownOptions(definition, ['of', 'each', 'unique', 'version', 'standby'], what);
  const { of, each, unique = false, version = 0, standby = false } = definition;
  if (of !== undefined && each !== undefined)
    throw new ArgumentTypeError(`${what} cannot have both \`of\` and \`each\``);
  checkFunction(of ?? each, `\`of\` or \`each\` in ${what}`);
  if (typeof unique !== 'boolean') throw new ArgumentTypeError(`\`unique\` in ${what} must be a boolean`);
  if (typeof standby !== 'boolean') throw new ArgumentTypeError(`\`standby\` in ${what} must be a boolean`);
  if (!Number.isSafeInteger(version))
    throw new ArgumentTypeError(`the version of ${what} must be an integer`);
  const listOf = <Item>(list: readonly Item[]): readonly Item[] => {
    if (Array.isArray(list)) return list as Item[];
    throw new ArgumentTypeError(
      `${what} must return an array, received ${isPromise(list) ? 'a promise' : kindOf(list)}`,
    );
  };
  const lend = (prefix: Uint8Array, terms: Terms): Uint8Array => {
    try {
      return lendTuple(prefix, terms, true);
    } catch (error) {
      if (error instanceof Error) error.message += `, in ${withoutControls(what)}`;
      throw error;
    }
  };
  const nameOfTerms = `the terms of ${what}`;
  const partsOf = (document: unknown): readonly Terms[] => {
    if (each !== undefined) return withoutHoles(listOf(each(document)), nameOfTerms).map(listOf);
    const terms = of(document);
    return terms === undefined ? [] : [listOf(terms)];
  };
  return { name, unique, version, standby, hasSeveral: each !== undefined, partsOf, lend };
}
