/**
 * Splits a line into words as bash does: blanks, single and double quotes, backslashes, and `$'...'` with escapes, in
 * which a key with control characters can be typed and shown. On Windows, where paths have backslashes, one outside
 * `$'...'` only escapes a double quote.
 */
import { usage } from '../terminal/failure.ts';

/** The last word of a line that is still being typed. */
export interface OpenWord {
  /** The complete words before it. */
  readonly before: readonly string[];
  /** The word as it stands in the line, with its quotes. */
  readonly typed: string;
  /** The word so far, without quotes and escapes. */
  readonly word: string;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };
const UNSAFE = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/u;

/** Throws `CLI_USAGE` if a quote is not closed. A `#` at the beginning of a word begins a comment. */
export function splitWords(line: string): string[] {
  const { words, word, quote } = scan(line);
  if (quote !== undefined) throw usage('missing closing quote');
  return word === undefined ? words : [...words, word];
}

/** The words of a line to complete, in which the last quote may be open. */
export function openWordOf(line: string): OpenWord {
  const { words, word = '', start } = scan(line);
  return { before: words, typed: line.slice(start), word };
}

function scan(line: string): { words: string[]; word?: string; start: number; quote?: string } {
  const words: string[] = [];
  let word: string | undefined;
  let start = line.length;
  let quote: string | undefined;
  const add = (text: string, from: number): void => {
    if (word === undefined) start = from;
    word = `${word ?? ''}${text}`;
  };
  for (let index = 0; index < line.length; index += 1) {
    const from = index;
    const character = line[index]!;
    const next = line[index + 1];
    if (quote !== undefined) {
      if (character === quote.at(-1)) quote = undefined;
      else if (character === '\\' && quote === "$'" && next !== undefined) {
        const code = /^u([0-9a-f]{4})/i.exec(line.slice(index + 1, index + 6))?.[1];
        add(
          code === undefined ? (ESCAPES[next] ?? next) : String.fromCharCode(Number.parseInt(code, 16)),
          from,
        );
        index += code === undefined ? 1 : 5;
      } else if (character === '\\' && quote === '"' && (next === '"' || (next === '\\' && !isWindows()))) {
        add(next, from);
        index += 1;
      } else add(character, from);
    } else if (character === "'" || character === '"') {
      quote = character;
      add('', from);
    } else if (character === '$' && next === "'") {
      quote = "$'";
      add('', from);
      index += 1;
    } else if (character === '\\' && next !== undefined && (next === '"' || !isWindows())) {
      add(next, from);
      index += 1;
    } else if (/\s/.test(character)) {
      if (word !== undefined) words.push(word);
      word = undefined;
      start = line.length;
    } else if (character === '#' && word === undefined) break;
    else add(character, from);
  }
  return {
    words,
    start,
    ...(word === undefined ? {} : { word }),
    ...(quote === undefined ? {} : { quote }),
  };
}

/** Quotes `word` so that {@link splitWords} returns it unchanged, and so that a terminal shows it safely. */
export function quoteWord(word: string): string {
  if (UNSAFE.test(word)) return `$'${Array.from(word, escaped).join('')}'`;
  return /^[^\s'"\\#$][^\s'"\\$]*$/.test(word) ? word : `'${word.replaceAll("'", `'${literal("'")}'`)}'`;
}

/**
 * Quotes the characters of `word` one by one where possible, so that any prefix of the result can be completed further.
 */
export function escapeWord(word: string): string {
  return UNSAFE.test(word) ? quoteWord(word) : word.replaceAll(/[\s'"\\#$]/g, literal);
}

/** One special character, outside of quotes. */
function literal(character: string): string {
  if (!isWindows()) return `\\${character}`;
  return character === "'" ? `"'"` : `'${character}'`;
}

function isWindows(): boolean {
  return process.platform === 'win32';
}

function escaped(character: string): string {
  if (character === "'" || character === '\\') return `\\${character}`;
  if (!UNSAFE.test(character)) return character;
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
