/** `unseal`: lets the source of `copy --finish` take writes again. */
import type { Command } from 'commander';

import {
  addCommand,
  jsonOption,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { copyLocationOf, requireNoStoreOptions } from '../copy/copy-location.ts';
import { withoutControls } from '../terminal/printable.ts';

const EXAMPLE = `htkvctl unseal ./data
htkvctl unseal postgres://app@localhost/app`;

export const addUnseal: CommandDefinition = (program, context) => {
  addCommand(program, 'unseal', EXAMPLE)
    .summary('let the source of copy --finish take writes again')
    .description(
      'Remove the seal that copy --finish has put on its source. Stop the application on the target first: its writes are not copied back.',
    )
    .argument('<store>', 'store directory, or postgres:// URL')
    .option('--unfinished', 'instead, let the unfinished target of a copy open, although it may lack data')
    .addOption(jsonOption('{"wasSealed":true}'))
    .action(
      async (text: string, options: JsonOption & { readonly unfinished?: boolean }, command: Command) => {
        requireNoStoreOptions(command, 'its store as STORE');
        const location = copyLocationOf(context, text, 'STORE');
        const { acceptUnfinished, unseal } = await import('../copy/seal.ts');
        if (options.unfinished === true) {
          const wasSealed = await acceptUnfinished(location);
          if (options.json === true) return context.stdout.writeJson({ wasSealed });
          return say(
            context,
            wasSealed ? 'the store now opens, and may lack data' : 'the store is not an unfinished copy',
          );
        }
        const target = await unseal(location, true);
        if (options.json === true) return context.stdout.writeJson({ wasSealed: target !== undefined });
        return say(
          context,
          target === undefined
            ? 'the store is not sealed'
            : `unsealed; the store lacks any later writes to ${withoutControls(target)}`,
        );
      },
    );
};
