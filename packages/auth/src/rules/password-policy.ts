/**
 * Whether a new password is good enough. `'nist'` asks what SP 800-63B-4 asks of a password that is the only factor: at
 * least 15 characters, and none that attackers try first.
 *
 * At that length, what they try first are names, sequences of keys and popular words, one after the other. So
 * these are removed from the password, and enough characters must remain.
 */
import { passwordRefused } from '../base/failure.ts';
import type { Password } from './password.ts';

/** `'any'`: 1 to 1,024 bytes. */
export type PasswordPolicy = 'any' | 'nist';

/** Returns whether a password is known to be weak or breached. */
export type IsKnownBadPassword = (password: Password, username: string) => boolean | Promise<boolean>;

const LENGTH_MIN = 15;
/** How many characters must remain after the guessable parts are removed. */
const LEFT_MIN = 8;
/** The shortest part of a sequence, or of a username, that is removed. */
const PART_MIN = 3;

const SEQUENCES: readonly string[] = [
  '1q2w3e4r5t6y7u8i9o0p',
  'q1w2e3r4t5y6u7i8o9p0',
  '1qaz2wsx3edc4rfv5tgb',
  '1qazxsw23edcvfr4',
  'qazwsxedcrfvtgb',
  'abcdefghijklmnopqrstuvwxyz',
  'qwertyuiop',
  'qwertzuiop',
  'azertyuiop',
  'asdfghjkl',
  'zxcvbnm',
  '01234567890',
  '09876543210',
];

/** The words that the long passwords in leaked lists are made of. */
const WORDS = new RegExp(
  'manchesterunited|administrator|changeme|football|iloveyou|password|passwort|princess|sunshine|superman|baseball|' +
    'starwars|trustno1|whatever|welcome|letmein|charlie|michael|default|forever|shadow|master|dragon|monkey|secret|' +
    'access|admin|guest|hello|login|love|pass|root|test|user',
  'gu',
);

/** Rejects with `AUTH_PASSWORD_REFUSED`, or as `isKnownBad` does. */
export async function requireGoodPassword(
  { passwordPolicy, isKnownBadPassword }: PolicyOptions,
  password: Password,
  username: string,
): Promise<void> {
  if (passwordPolicy === 'nist') {
    const text = typeof password === 'string' ? password : new TextDecoder().decode(password);
    if (lengthOf(text.normalize('NFKC')) < LENGTH_MIN)
      throw passwordRefused(`it needs at least ${LENGTH_MIN} characters`);
    if (isGuessable(text, username)) throw passwordRefused('it is too easy to guess');
  }
  if (await isKnownBadPassword(password, username)) throw passwordRefused('it is a known bad password');
}

interface PolicyOptions {
  readonly passwordPolicy: PasswordPolicy;
  readonly isKnownBadPassword: IsKnownBadPassword;
}

/** Whether little is left of `password` without what attackers try first. */
export function isGuessable(password: string, username: string): boolean {
  let left = folded(password);
  for (const name of [folded(username), ...folded(username).split(/[^\p{L}\p{N}]+/u)])
    if (name.length >= PART_MIN) left = left.replaceAll(name, ' ');
  left = left.replaceAll(WORDS, ' ');
  for (const sequence of SEQUENCES) left = withoutParts(left, sequence);
  // A block that is repeated counts once.
  return lengthOf(left.replaceAll(/(.+?)\1+/gsu, '$1').replaceAll(/\s/gu, '')) < LEFT_MIN;
}

/** The length in code points, as SP 800-63B counts it. */
function lengthOf(text: string): number {
  return Array.from(text).length;
}

function folded(text: string): string {
  return text.normalize('NFKC').toLowerCase();
}

/** `text` without the parts of `sequence`, longest first. */
function withoutParts(text: string, sequence: string): string {
  let left = text;
  for (let length = sequence.length; length >= PART_MIN; length -= 1)
    for (let start = 0; start + length <= sequence.length; start += 1)
      left = left.replaceAll(sequence.slice(start, start + length), ' ');
  return left;
}
