/**
 * What the file systems of Windows and macOS do differently, as far as it shows through `FileSystem`. Files that a virus scanner
 * holds, and missing hard links, are handled below that interface, and tested there.
 */

export interface SystemHabits {
  /** A name finds the file that has it in any case. */
  readonly ignoresCase: boolean;
  /** Empty files that the system puts into each new directory. */
  readonly ownFiles: readonly string[];
  /** The sync of a directory does nothing. That of a file makes all names durable, which share one journal. */
  readonly journalsNames: boolean;
  /** A file that is removed while it is open stays listed until it is closed, and cannot be opened, created or removed. As on exFAT and SMB. */
  readonly keepsOpenNames: boolean;
}

export const SYSTEM_HABITS: Readonly<Record<'linux' | 'macos' | 'windows', SystemHabits>> = {
  linux: { ignoresCase: false, ownFiles: [], journalsNames: false, keepsOpenNames: false },
  macos: {
    ignoresCase: true,
    ownFiles: ['.DS_Store', 'Icon\r'],
    journalsNames: false,
    keepsOpenNames: false,
  },
  windows: {
    ignoresCase: true,
    ownFiles: ['desktop.ini', 'Thumbs.db'],
    journalsNames: true,
    keepsOpenNames: true,
  },
};
