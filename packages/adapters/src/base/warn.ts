/** Emits a process warning. Browsers have only a console. */
export function warn(code: string, message: string): void {
  const { process: runtime, console: log } = globalThis as Partial<typeof globalThis>;
  if (runtime?.emitWarning === undefined) log?.warn(`[${code}] ${message}`);
  else runtime.emitWarning(message, { code });
}
