/**
 * The commands, in the order of the help. Each is loaded on demand, because a `get` that loads all other commands
 * takes twice as long.
 */
import { commandIndex } from '../completion/command-words.ts';
import type { CommandDefinition } from '../context/command-context.ts';

type LoadCommand = () => Promise<CommandDefinition>;

/** By their heading in the help. Scripts find the start of the list by the first heading. */
const GROUPS: Readonly<Record<string, readonly (readonly [name: string, load: LoadCommand])[]>> = {
  'Commands:': [
    ['put', async () => (await import('../commands/put.ts')).addPut],
    ['get', async () => (await import('../commands/get.ts')).addGet],
    ['delete', async () => (await import('../commands/delete.ts')).addDelete],
    ['has', async () => (await import('../commands/has.ts')).addHas],
    ['list', async () => (await import('../commands/list.ts')).addList],
    ['scan', async () => (await import('../commands/scan.ts')).addScan],
    ['keys', async () => (await import('../commands/keys.ts')).addKeys],
    ['count', async () => (await import('../commands/count.ts')).addCount],
    ['watch', async () => (await import('../commands/watch.ts')).addWatch],
  ],
  'Documents and jobs:': [
    ['console', async () => (await import('../commands/console.ts')).addConsole],
    ['collection', async () => (await import('../commands/collection.ts')).addCollection],
    ['queue', async () => (await import('../commands/queue.ts')).addQueue],
  ],
  'Import, export and backup:': [
    ['import', async () => (await import('../commands/import.ts')).addImport],
    ['export', async () => (await import('../commands/export.ts')).addExport],
    ['copy', async () => (await import('../commands/copy.ts')).addCopy],
    ['backup', async () => (await import('../commands/backup.ts')).addBackup],
    ['backups', async () => (await import('../commands/backups.ts')).addBackups],
    ['restore', async () => (await import('../commands/restore.ts')).addRestore],
  ],
  'Diagnostics:': [
    ['stats', async () => (await import('../commands/stats.ts')).addStats],
    ['segments', async () => (await import('../commands/segments.ts')).addSegments],
    ['space', async () => (await import('../commands/space.ts')).addSpace],
    ['inspect', async () => (await import('../commands/inspect.ts')).addInspect],
    ['bench', async () => (await import('../commands/bench.ts')).addBench],
  ],
  'Maintenance:': [
    ['compact', async () => (await import('../commands/compact.ts')).addCompact],
    ['checkpoint', async () => (await import('../commands/checkpoint.ts')).addCheckpoint],
    ['upgrade', async () => (await import('../commands/upgrade.ts')).addUpgrade],
    ['tier', async () => (await import('../commands/tier.ts')).addTier],
    ['cluster', async () => (await import('../commands/cluster.ts')).addCluster],
  ],
  'Repair:': [
    ['check', async () => (await import('../commands/check.ts')).addCheck],
    ['salvage', async () => (await import('../commands/salvage.ts')).addSalvage],
    ['unlock', async () => (await import('../commands/unlock.ts')).addUnlock],
    ['unseal', async () => (await import('../commands/unseal.ts')).addUnseal],
    ['reset-clock', async () => (await import('../commands/reset-clock.ts')).addResetClock],
  ],
  'Users and API keys:': [
    ['user', async () => (await import('../commands/user.ts')).addUser],
    ['list-users', async () => (await import('../commands/list-users.ts')).addListUsers],
    ['apikey', async () => (await import('../commands/apikey.ts')).addApiKey],
    ['rewrap', async () => (await import('../commands/rewrap.ts')).addRewrap],
  ],
  'Shell and help:': [
    ['shell', async () => (await import('../commands/shell.ts')).addShell],
    ['completion', async () => (await import('../commands/completion.ts')).addCompletion],
  ],
};
const COMMANDS = Object.values(GROUPS).flat();

/** The heading under which the help lists a command. The built-in `help` is in the last group. */
export function headingOf(command: string): string {
  const headings = Object.keys(GROUPS);
  return headings.find((heading) => GROUPS[heading]!.some(([name]) => name === command)) ?? headings.at(-1)!;
}

/** Commands that need the definitions of all others. */
const NEED_ALL: ReadonlySet<string> = new Set(['shell', 'completion', 'help']);
/** The commands that `argv` needs: the one that it names, or all if it names none or one in `NEED_ALL`. */
export async function neededCommands(argv: readonly string[]): Promise<readonly CommandDefinition[]> {
  const index = commandIndex(argv);
  const word = index === undefined ? undefined : argv[index];
  const named = word === undefined || NEED_ALL.has(word) ? [] : COMMANDS.filter(([name]) => name === word);
  const needed = named.length > 0 ? named : COMMANDS;
  return Promise.all(needed.map(([, load]) => load()));
}
