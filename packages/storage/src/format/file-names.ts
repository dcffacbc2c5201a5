/** Names of the files of a store. Numbers are decimal with sixteen digits, so that names sort by number. */

const PATTERN = /^(segment|value|manifest|checkpoint)-(\d{16})$/;

/** What Windows, macOS, WSL and file systems put into a folder, besides dot files. */
const SYSTEM_FILE =
  /^(?:lost\+found|desktop\.ini|(?:eh)?thumbs\.db|\$recycle\.bin|system volume information|icon[\r\uf00d])$|[:\uf03a]zone\.identifier$/i;

/** The lock file, which informs people and is not part of the format. */
export const LOCK_FILE_NAME = 'LOCK';
/** More than any holder writes. */
export const LOCK_BYTES_MAX = 4096;

/**
 * An empty file that only serves for a lock by the kernel. It is never removed, so that all processes lock
 * the same file. Versions that do not know it ignore it as a dot file.
 */
export const KERNEL_LOCK_FILE_NAME = '.htkv-lock';

/** The progress and the findings of the scrub. Versions that do not know it ignore it as a dot file. */
export const SCRUB_FILE_NAME = '.htkv-scrub';

/** A file that only reserves space, and is removed when the device is full. */
export const BALLAST_FILE_NAME = 'BALLAST';

/** Marks a directory into which a store is being restored or salvaged. Versions that do not know it refuse it as foreign. */
export const UNFINISHED_FILE_NAME = 'UNFINISHED';

export type StoreFileKind = 'segment' | 'value' | 'manifest' | 'checkpoint';

/** The meaning of a file name in the directory of a store. */
export type StoreFileName =
  | { readonly kind: StoreFileKind; readonly id: number }
  | { readonly kind: 'lock' | 'ballast' | 'ignored' | 'foreign' };

/** `segment-0000000000000007` for kind `segment` and id 7. */
export function storeFileName(kind: StoreFileKind, id: number): string {
  return `${kind}-${String(id).padStart(16, '0')}`;
}

/**
 * Parses a name. Dot files and the systems' own files are ignored.
 * Any other unknown name is foreign.
 */
export function parseStoreFileName(name: string): StoreFileName {
  if (name === LOCK_FILE_NAME || name.startsWith(`${LOCK_FILE_NAME}.`)) return { kind: 'lock' };
  if (name === BALLAST_FILE_NAME) return { kind: 'ballast' };
  if (name.startsWith('.') || SYSTEM_FILE.test(name)) return { kind: 'ignored' };
  const match = PATTERN.exec(name);
  const id = Number(match?.[2]);
  if (match === null || !Number.isSafeInteger(id)) return { kind: 'foreign' };
  return { kind: match[1] as StoreFileKind, id };
}
