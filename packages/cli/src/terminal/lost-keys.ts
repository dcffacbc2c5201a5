/** Names the keys whose values are lost. An error's message never has a key, so they get lines of their own. */
import { CodedError } from '@htkv/engine';

import type { Output } from './output.ts';
import { printable, withoutControls } from './printable.ts';

/** An error of a tier, or what a server has reported of one. */
export interface Damage {
  readonly message: string;
  readonly keys?: readonly Uint8Array[] | undefined;
}

/** Prints the `keys` of an error, if it has any. */
export async function printLostKeys(output: Output, error: unknown): Promise<void> {
  const { keys = [] }: Partial<Damage> = error instanceof CodedError ? error : {};
  for (const key of keys) await output.write(`lost key ${printable(key)}\n`);
}

export async function printDamages(output: Output, damages: readonly Damage[]): Promise<void> {
  for (const { message, keys = [] } of damages) {
    await output.write(`damage ${withoutControls(message)}\n`);
    for (const key of keys) await output.write(`  key ${printable(key)}\n`);
  }
}
