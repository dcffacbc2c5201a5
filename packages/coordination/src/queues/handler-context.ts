/** The asynchronous context of handlers, where the runtime has one. */
interface Stamps {
  run(stamp: string, handler: () => unknown): unknown;
  getStore(): string | undefined;
}

let stamps: Stamps | undefined;

/** Runs tasks in the caller's context. Workers share a dispatcher, which has that of the first. */
export function currentContext(): (task: () => unknown) => unknown {
  const { process: runtime } = globalThis as Partial<typeof globalThis>;
  const hooks = runtime?.getBuiltinModule?.('node:async_hooks');
  stamps ??= hooks && new hooks.AsyncLocalStorage<string>();
  return hooks?.AsyncLocalStorage.snapshot() ?? ((task) => task());
}

/** Call it in a task of {@link currentContext}. */
export function runAsHandler(stamp: string, handler: () => unknown): unknown {
  return stamps === undefined ? handler() : stamps.run(stamp, handler);
}

/** The stamp of the job whose handler makes this call, if any. */
export function callingJob(): string | undefined {
  return stamps?.getStore();
}
