/** `console`: serves the web console for a directory, next to the application that uses it. */
import { once } from 'node:events';

import type { Command } from 'commander';
import { errorCode } from '@htkv/engine';
import type { ConsoleMode } from '@htkv/server/internal';

import { wholeNumber } from '../arguments/range-options.ts';
import {
  addAnyStoreCommand,
  jsonOption,
  storeLocationOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { impatientFetch } from '../context/store-location.ts';
import { ExitCode } from '../terminal/exit-codes.ts';
import { notInStore, usage } from '../terminal/failure.ts';
import { interruptible } from '../terminal/interruption.ts';
import { AlreadyReported } from '../terminal/output.ts';

interface ConsoleOptions extends JsonOption {
  readonly port?: number;
}

const PORT_MAX = 65_535;
const MODES: Readonly<Record<ConsoleMode, string>> = {
  joined: 'Joined the running application.',
  alone: 'No application has the store open. The console joins one when it starts.',
  'read-only':
    'Read-only: another program holds the store and does not share it. To make changes here, use open() in that program.',
};

export const addConsole: CommandDefinition = (program, context) => {
  addAnyStoreCommand(program, 'console', 'htkvctl console --data-dir ./data')
    .summary('browse collections, queues and keys in a web page')
    .description(
      'Serve the web console on 127.0.0.1 until Ctrl-C, and print its link. Only that link gives access. The application ' +
        "can run and restart meanwhile. With --url, print the link of the server's own console.",
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
    .option('--port <port>', 'the port to listen on (default: a free one)', wholeNumber)
    .addOption(
      jsonOption(
        '{"url":"http://...","mode":"joined"}; mode is joined (to a running application), alone (no program has ' +
          'the store open), read-only (a program has it open and does not share it) or server (with --url)',
      ),
    )
    .action(async (directory: string | undefined, options: ConsoleOptions, command: Command) => {
      const location = storeLocationOf(command, context, directory);
      if (typeof location === 'string')
        return interruptible(context.io, (signal) => serve(context, location, options, signal));
      if (options.port !== undefined) throw usage('--port requires --data-dir');
      const [, server, namespace] = /^(.*?)(?:\/ns\/([^/]+))?\/*$/s.exec(location.url)!;
      const page = `${server}/console`;
      const response = await impatientFetch(location.url)(page, { method: 'HEAD' });
      if (response.status === 404) throw notInStore(`console at ${page}`);
      await printLink(
        context,
        options,
        `${page}#collections${namespace === undefined ? '' : `//${namespace}`}`,
        'server',
      );
    });
};

async function serve(
  context: CommandContext,
  dataDir: string,
  options: ConsoleOptions,
  signal: AbortSignal,
): Promise<void> {
  const { port = 0 } = options;
  if (port > PORT_MAX) throw usage(`--port must be at most ${PORT_MAX}`);
  // Loaded on demand, because the help and the shell load every command.
  const { serveConsole } = await import('@htkv/server/internal');
  const { DirectoryAccess } = await import('../console/directory-access.ts');
  const { VisitedStore } = await import('../console/visited-store.ts');
  const access = new DirectoryAccess(dataDir);
  try {
    const mode = await access.mode();
    const server = await serveConsole(new VisitedStore(access), port, () => access.mode()).catch(
      (error: unknown) => {
        throw errorCode(error) === 'EADDRINUSE'
          ? usage(`port ${port} is in use; omit --port to take a free one`)
          : error;
      },
    );
    try {
      await say(context, MODES[mode]);
      await say(context, 'Open this link, and keep it private. Ctrl-C stops the console.');
      await printLink(context, options, server.url, mode);
      if (!signal.aborted) await once(signal, 'abort');
    } finally {
      await server.close();
    }
  } finally {
    await access.close();
  }
  // Ctrl-C is the normal way to stop, so it gets no error line.
  throw new AlreadyReported(ExitCode.interrupted);
}

async function printLink(
  { stdout, stderr }: CommandContext,
  { json }: JsonOption,
  url: string,
  mode: string,
): Promise<void> {
  await stderr.flush();
  await (json === true ? stdout.writeJson({ url, mode }) : stdout.write(`${url}\n`));
  await stdout.flush();
}
