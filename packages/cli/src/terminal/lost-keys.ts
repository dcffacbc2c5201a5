/** Names the keys whose values are lost. An error's message never has a key, so they get lines of their own. */
import { CodedError, type SkippedKeys } from '@htkv/engine';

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

export function shownKey({ key, system }: SkippedKeys['keys'][number]): string {
  return printable(key) + (system === undefined ? '' : ` (system key of ${withoutControls(system)})`);
}

/** Prints what `--skip-damaged` has left out, also with `--quiet`. */
export async function printSkipped(output: Output, skipped: SkippedKeys | undefined): Promise<void> {
  if (skipped === undefined) return;
  for (const key of skipped.keys) await output.write(`lost key ${shownKey(key)}\n`);
  if (skipped.unnamed > 0) await output.write(`losses whose keys cannot be read: ${skipped.unnamed}\n`);
  if (skipped.uncertainUpToVersion === undefined) return;
  await output.write(
    'writes to unknown keys were lost; entries up to version ' +
      `${skipped.uncertainUpToVersion} may be outdated, and others may be missing\n`,
  );
}

/** The members that `--json` has if anything was skipped. */
export function skippedCounts(skipped: SkippedKeys | undefined): object {
  if (skipped === undefined) return {};
  const { keys, ...numbers } = skipped;
  return { skipped: keys.length, ...numbers };
}

export async function printDamages(output: Output, damages: readonly Damage[]): Promise<void> {
  for (const { message, keys = [] } of damages) {
    await output.write(`damage ${withoutControls(message)}\n`);
    for (const key of keys) await output.write(`  key ${printable(key)}\n`);
  }
}
