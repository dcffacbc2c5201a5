/** `--tolerate-damage` holds for every store that a command opens, however deep in its work that happens. */
import { AsyncLocalStorage } from 'node:async_hooks';

const tolerance = new AsyncLocalStorage<true>();

export function withTolerance<Result>(isGiven: boolean, command: () => Result): Result {
  return isGiven ? tolerance.run(true, command) : command();
}

/** Whether the running command has `--tolerate-damage`. */
export function toleratesDamage(): boolean {
  return tolerance.getStore() === true;
}
