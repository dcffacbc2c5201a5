/** Reads names and password hashes, one user a line, as other systems write them. */
import { malformedInput } from '../terminal/failure.ts';
import { decodeTextFile } from '../terminal/text-file.ts';

export interface HashedUser {
  /** Counted from 1. */
  readonly line: number;
  readonly name: string;
  /** Empty if the line has none. */
  readonly hash: string;
}

/** The users of a file; empty lines and comments are left out. Throws `CLI_INPUT` if the file is not valid UTF-8 or UTF-16. */
export function hashedUsers(content: Uint8Array): HashedUser[] {
  const all = decodeTextFile(content);
  if (all === undefined) throw malformedInput('the user file', 'invalid UTF-8; save the file as UTF-8');
  return all
    .split(/\r\n|\n|\r/)
    .map((text, index) => ({ text: text.trim(), line: index + 1 }))
    .filter(({ text }) => text !== '' && !text.startsWith('#'))
    .map(({ text, line }) => {
      const at = text.search(/[:\t,;]/);
      const [name, rest] = at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
      const hash = unquoted(rest);
      // In /etc/shadow more fields follow. No hash that begins with a dollar sign has a colon.
      return { line, name: unquoted(name), hash: hash.startsWith('$') ? hash.split(':', 1)[0]! : hash };
    });
}

function unquoted(text: string): string {
  return text.trim().replace(/^(["'])(.*)\1$/, '$2');
}
