/**
 * The entry point. It never throws and never ends the process; an error is one line on `stderr`, and only data goes
 * to `stdout`.
 */
import type { CommandContext } from '../context/command-context.ts';
import { readConfigFile } from '../context/config-file.ts';
import { withTolerance } from '../context/damage-tolerance.ts';
import { switchesOf, switchWords } from '../context/switches.ts';
import { styleOf } from '../terminal/colours.ts';
import { ExitCode, exitCodeFor } from '../terminal/exit-codes.ts';
import { errorLine, reportedCode } from '../terminal/failure.ts';
import type { Io } from '../terminal/io.ts';
import { printLostKeys } from '../terminal/lost-keys.ts';
import { AlreadyReported, Output, ReaderGone } from '../terminal/output.ts';
import { runProgram } from './program.ts';

/**
 * Runs one command of `htkvctl`. `argv` has the arguments after the program's name, `version` is what `--version`
 * prints. Resolves with the exit code when all output is written and the store is closed.
 */
export async function run(argv: readonly string[], io: Io, version: string): Promise<ExitCode> {
  const stdout = new Output(io.stdout);
  const stderr = new Output(io.stderr);
  try {
    return await attempt(argv, version, { io, stdout, stderr });
  } finally {
    await stdout.release();
    await stderr.release();
  }
}

async function attempt(
  argv: readonly string[],
  version: string,
  world: Pick<CommandContext, 'io' | 'stdout' | 'stderr'>,
): Promise<ExitCode> {
  const { io, stdout, stderr } = world;
  try {
    const config = readConfigFile(io.env);
    const { isQuiet, isPlain, isTolerant } = switchesOf(argv, config);
    const style = styleOf(io.stdout, isPlain);
    const context: CommandContext = {
      ...world,
      style,
      isQuiet,
      config,
      runWords: (words, anotherIo) =>
        run([...switchWords({ isQuiet, isPlain }), ...words], anotherIo, version),
    };
    await withTolerance(isTolerant, () => runProgram(argv, version, context));
    await stdout.flush();
    await quietly(() => stderr.flush());
    return ExitCode.ok;
  } catch (error) {
    if (error instanceof ReaderGone) return ExitCode.ok;
    if (error instanceof AlreadyReported) return error.exitCode;
    await quietly(() => stdout.flush());
    await quietly(() => printLostKeys(stderr, error));
    await quietly(() => stderr.write(errorLine(error)));
    await quietly(() => stderr.flush());
    return exitCodeFor(reportedCode(error));
  }
}

/** Ignores errors of `step`: the exit code is already decided. */
async function quietly(step: () => Promise<void> | undefined): Promise<void> {
  try {
    await step();
  } catch {
    // The exit code reports the outcome.
  }
}
