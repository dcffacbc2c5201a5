/**
 * Names of users. A name is stored as it was given, trimmed. It is looked up by its index form, which ignores case,
 * width and composition, so that these alone do not make another name. Letters of different scripts stay different, also
 * where they look alike.
 */
import { kindOf, outOfRange, wrongType } from '../base/failure.ts';

/** Maximum length of a name, in UTF-8 bytes, before and after normalising. */
export const USERNAME_BYTES_MAX = 256;

const encoder = new TextEncoder();
/**
 * Control and format characters, line separators, fillers, variation selectors: with these, two different names could
 * look the same.
 */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/u;
/** Further characters without a shape. Only new names are refused for them, so that existing users can still log in. */
const BLANK = /\u2800|\u{1d159}|\u{16fe4}/u;

const NO_INVISIBLE = 'username cannot contain invisible characters';

export interface Username {
  /** The name as it was given, trimmed; for a new user, in NFC. */
  readonly shown: string;
  /** The index form: NFKC, trimmed, lower case. */
  readonly indexed: string;
}

/** Checks the name of a new user. Throws a `TypeError` or `RangeError` for an invalid one. */
export function checkUsername(username: unknown): Username {
  const { name, objection } = examine(username);
  if (name === undefined) throw outOfRange(objection);
  if (BLANK.test(name.shown)) throw outOfRange(NO_INVISIBLE);
  const composed = name.shown.normalize('NFC');
  return composed === name.shown ? name : checkUsername(composed);
}

/**
 * The index form of a name at login; `undefined` for text that cannot be a name. Throws a `TypeError` for anything
 * but text.
 */
export function lookUpName(username: unknown): string | undefined {
  return examine(username).name?.indexed;
}

function examine(
  username: unknown,
): { name: Username; objection?: undefined } | { name?: undefined; objection: string } {
  if (typeof username !== 'string')
    throw wrongType(`username must be a string, received ${kindOf(username)}`);
  // Checked before any work that grows with the length.
  if (username.length > USERNAME_BYTES_MAX) return tooLong();
  if (!username.isWellFormed()) return { objection: 'username must be well-formed Unicode' };
  const shown = username.trim();
  if (shown === '') return { objection: 'username cannot be empty' };
  if (INVISIBLE.test(shown)) return { objection: NO_INVISIBLE };
  const indexed = shown.normalize('NFKC').trim().toLowerCase().normalize('NFKC');
  if (indexed === '') return { objection: 'username cannot be empty' };
  if (bytes(shown) > USERNAME_BYTES_MAX || bytes(indexed) > USERNAME_BYTES_MAX) return tooLong();
  return { name: { shown, indexed } };
}

function tooLong(): { objection: string } {
  return { objection: `username must be at most ${USERNAME_BYTES_MAX} bytes long in UTF-8` };
}

function bytes(text: string): number {
  return encoder.encode(text).length;
}
