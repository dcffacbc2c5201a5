/**
 * Prompts. They go to `stderr`, so that `stdout` only has data, and only to a terminal: in a script, an error names
 * the required option. The library is only loaded for a prompt.
 */
import { Buffer, isUtf8 } from 'node:buffer';
import type { Readable, Writable } from 'node:stream';

import { declined, inputFailure, interrupted, usage } from '../terminal/failure.ts';
import type { InputStream } from '../terminal/io.ts';
import type { CommandContext } from './command-context.ts';

/** Maximum number of bytes that are read from a pipe for passwords. */
const SECRET_BYTES_MAX = 64 * 1024;

/**
 * Asks for confirmation of an irreversible action, unless `isYes`. Rejects with `CLI_DECLINED` for a no, and with
 * `CLI_USAGE` without a terminal.
 */
export async function confirmOrRefuse(
  { io, stderr }: CommandContext,
  question: string,
  isYes: boolean,
): Promise<void> {
  if (isYes) return;
  const streams = terminalOf(io);
  if (streams === undefined) throw usage('cannot ask for confirmation without a terminal; pass --yes');
  await stderr.flush();
  const { confirm, isCancel } = await import('@clack/prompts');
  const answer = await confirm({ message: question, initialValue: false, withGuide: false, ...streams });
  if (isCancel(answer)) throw interrupted();
  if (!answer) throw declined();
}

/**
 * Reads secrets: on a terminal with a hidden prompt, twice for a new secret; without a terminal, one line of standard
 * input for each.
 */
export class SecretReader {
  readonly #context: CommandContext;
  #lines: string[] | undefined;

  constructor(context: CommandContext) {
    this.#context = context;
  }

  /** Rejects with `CLI_USAGE`, `CLI_INPUT` or `CLI_INTERRUPTED`. */
  async read(what: string, isNew: boolean): Promise<string> {
    const streams = terminalOf(this.#context.io);
    if (streams === undefined) return this.#nextLine(what);
    await this.#context.stderr.flush();
    const { password, isCancel } = await import('@clack/prompts');
    const ask = async (message: string): Promise<string> => {
      const answer = await password({ message, withGuide: false, ...streams });
      if (isCancel(answer)) throw interrupted();
      return answer ?? '';
    };
    const typed = await ask(what);
    if (isNew && (await ask(`repeat ${what}`)) !== typed) throw usage('the passwords do not match');
    return typed;
  }

  async #nextLine(what: string): Promise<string> {
    this.#lines ??= await linesOf(this.#context.io.stdin);
    const line = this.#lines.shift();
    if (line === undefined || line === '')
      throw usage(`the ${what} is missing; pass it as a line on standard input`);
    return line;
  }
}

interface TerminalStreams {
  readonly input: Readable;
  readonly output: Writable;
}

/** The streams, if both are a terminal. */
function terminalOf({ stdin, stderr }: CommandContext['io']): TerminalStreams | undefined {
  const isTerminal = 'isTTY' in stdin && stdin.isTTY === true && stderr.isTTY === true;
  if (!isTerminal) return undefined;
  return { input: stdin as unknown as Readable, output: stderr as unknown as Writable };
}

async function linesOf(stdin: InputStream): Promise<string[]> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  try {
    for await (const chunk of stdin) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > SECRET_BYTES_MAX) break;
    }
  } catch (error) {
    throw inputFailure('cannot read standard input', error);
  }
  if (bytes > SECRET_BYTES_MAX)
    throw usage('standard input is too long; it must contain only passwords, one per line');
  const all = Buffer.concat(chunks);
  // All invalid bytes would decode to the same replacement character, so different passwords would become equal.
  if (!isUtf8(all)) throw usage('passwords on standard input must be valid UTF-8');
  return all
    .toString('utf8')
    .split('\n')
    .map((line) => line.replace(/\r$/, ''));
}
