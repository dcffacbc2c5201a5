/** What the program uses of its process. */
import { withoutControls } from '@htkv/store/internal';

import type { Environment } from './variables.ts';

/** `process`, or a substitute. */
export interface Surroundings {
  readonly env: Environment;
  readonly stdout: { write(text: string): unknown };
  readonly stderr: { write(text: string): unknown };
  once(signal: 'SIGINT' | 'SIGTERM', listener: () => void): unknown;
}

export interface StopRequest {
  readonly signal: AbortSignal;
  readonly stopped: Promise<void>;
}

/** Makes each write to standard error one line: a message may quote stored text, or the answer of another server. */
export function withEscapedLines(surroundings: Surroundings): Surroundings {
  const { env, stdout, stderr } = surroundings;
  return {
    env,
    stdout,
    stderr: { write: (line) => stderr.write(`${withoutControls(line.replace(/\n$/, ''))}\n`) },
    once: (signal, listener) => surroundings.once(signal, listener),
  };
}

/** From now on Ctrl-C and SIGTERM do not end the process, but ask the caller to. */
export function stopRequestOf(surroundings: Surroundings): StopRequest {
  const controller = new AbortController();
  const { promise: stopped, resolve } = Promise.withResolvers<void>();
  for (const name of ['SIGINT', 'SIGTERM'] as const) {
    surroundings.once(name, () => {
      controller.abort(new Error(`stopped by ${name}`));
      resolve();
    });
  }
  return { signal: controller.signal, stopped };
}

/** Returns a function that prints a warning, for what happens outside of the server's log. */
export function warningsTo({ stderr }: Surroundings): (message: string) => void {
  return (message) => void stderr.write(`warning: ${message}\n`);
}
