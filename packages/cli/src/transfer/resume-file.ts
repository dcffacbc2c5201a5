/**
 * The file in which an import records how many entries are on disk, so that it can continue after any interruption.
 * It names the entries and the store, so that it is not taken for another file or store. It is replaced by a rename, so it
 * is never incomplete. It may lag behind the store, which is harmless: importing an entry twice gives the same entry.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { pid } from 'node:process';

import { errorCode } from '@htkv/engine';
import { move, remove } from '@htkv/engine/internal';

import { inputFailure, usage } from '../terminal/failure.ts';

export interface ImportState {
  /** The number of entries that are on disk. */
  readonly entries: number;
  /** Absent in a file of the first version. */
  readonly digest?: string | undefined;
  readonly storeId?: string | undefined;
}

const FORM =
  /^htkvctl import: (\d{1,15}) entries are on disk\n(?:digest ([\da-f]{64})\nstore ([\da-f]{32})\n)?$/;

/** How far an earlier run has come; no entries without a file. Throws `CLI_USAGE` or `CLI_INPUT`. */
export function readResumeFile(path: string): ImportState {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return { entries: 0 };
    throw inputFailure(`cannot read ${path}`, error);
  }
  const match = FORM.exec(text);
  if (match === null) throw usage(`${path} is not an import state file; pass a new file name to --resume`);
  return { entries: Number(match[1]), digest: match[2], storeId: match[3] };
}

export function writeResumeFile(path: string, { entries, digest, storeId }: Required<ImportState>): void {
  // Named after the process, so that it replaces no file of another origin.
  const beside = `${path}.${pid}.new`;
  try {
    writeFileSync(
      beside,
      `htkvctl import: ${entries} entries are on disk\ndigest ${digest}\nstore ${storeId}\n`,
    );
    move(beside, path);
  } catch (error) {
    throw inputFailure(`cannot write ${path}`, error);
  }
}

export function removeResumeFile(path: string): void {
  remove(path);
}
