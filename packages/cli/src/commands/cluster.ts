/** `cluster`: shows and removes the nodes of a running cluster, and makes a plain store of a node's directory. */
import { errorCode } from '@htkv/engine';
import { realTime } from '@htkv/store/internal';
import type { Command } from 'commander';

import {
  addCommand,
  addServerOptions,
  dataDirOf,
  jsonOption,
  storeOrFolderOf,
  serverOption,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import type { ServerLocation } from '../context/store-location.ts';
import { grouped, tableOf, type TableColumn } from '../print/plain-table.ts';
import { askCluster } from '../store/server-admin.ts';
import { counted } from '../terminal/counted.ts';
import { usage } from '../terminal/failure.ts';
import { pathOf } from '../terminal/file-argument.ts';
import { printable, withoutControls } from '../terminal/printable.ts';

interface ClusterStatus {
  readonly nodes: readonly {
    readonly node: string;
    readonly state: string;
    readonly position: number;
    readonly valuesElsewhere: number;
  }[];
  readonly absent: readonly string[];
}

interface LeaveCommandOptions extends JsonOption {
  readonly deleteMissing?: boolean;
  readonly yes?: boolean;
}

const COLUMNS: readonly TableColumn[] = [
  { title: 'node', align: 'left' },
  { title: 'state', align: 'left' },
  { title: 'position', align: 'right' },
  { title: 'values elsewhere', align: 'right' },
];
const URL_OF_NODE = '--url http://127.0.0.1:8081';
const POLL_MS = 500;

export const addCluster: CommandDefinition = (program, context) => {
  const cluster = addCommand(program, 'cluster', `htkvctl cluster status ${URL_OF_NODE}`)
    .summary('manage the nodes of a cluster')
    .description('List or remove cluster nodes, or convert a node directory to a plain store.');

  addServerOptions(addCommand(cluster, 'status', `htkvctl cluster status ${URL_OF_NODE}`))
    .summary('list the nodes')
    .description(
      'List each node with its state, its position in the replicated log and the number of values stored only ' +
        'on other nodes. The state is running, fetching (copying its shards), removed or absent (not responding).',
    )
    .addOption(
      jsonOption(
        '{"nodes":[{"node":"a","state":"running","position":7,"valuesElsewhere":0}],"absent":["b"]}',
      ),
    )
    .action(async (options: JsonOption, command: Command) => {
      const status = await statusOf(nodeOf(command, context));
      if (options.json === true) await context.stdout.writeJson(status);
      else await context.stdout.write(await tableOfNodes(status, context));
    });

  addServerOptions(addCommand(cluster, 'remove', `htkvctl cluster remove ${URL_OF_NODE} node-5`))
    .summary('remove a node from the cluster')
    .description(
      'Remove a node from the cluster. The other nodes take over its values immediately. It rejoins if restarted.',
    )
    .argument('<node>', 'node name')
    .action(async (node: string, _words: object, command: Command) => {
      if (!/^[\w-]+$/.test(node)) throw usage('a node name may contain only letters, digits, _ and -');
      const location = nodeOf(command, context);
      await askCluster(location, 'DELETE', `/nodes/${node}`).catch(async (error: unknown) => {
        if (errorCode(error) !== 'SERVER_NOT_FOUND') throw error;
        // An operator may repeat the steps of scaling down.
        const { nodes } = await statusOf(location);
        if (!nodes.some((each) => each.node === node && each.state === 'removed')) throw error;
      });
      await say(context, `${node} is no longer a member`);
    });

  addServerOptions(addCommand(cluster, 'wait', `htkvctl cluster wait ${URL_OF_NODE}`))
    .summary('wait until a node can be stopped')
    .description(
      'Wait until all members respond and have the values of their shards. Then the removed nodes, or one member, can be stopped.',
    )
    .action(async (_words: object, command: Command) => {
      const location = nodeOf(command, context);
      for (let said = ''; ; await realTime.sleep(POLL_MS)) {
        const awaited = await awaitedAt(location);
        if (awaited.length === 0) return say(context, 'all members run and have their values');
        const text = `waiting for ${withoutControls(awaited.join(', '))}`;
        if (text !== said) await say(context, (said = text));
      }
    });

  addCommand(cluster, 'leave', 'htkvctl cluster leave ./node-1')
    .summary('convert a node directory to a plain store')
    .description(
      'Convert the directory of a stopped node, or a restored cluster backup, to a plain store. Missing values are ' +
        'copied from the other directories; if any is still missing, the command fails and the directory remains a replica. The conversion cannot be undone.',
    )
    .argument(
      '<dir>',
      'directory of the most up-to-date node; if one of the others is newer, the error names it',
    )
    .argument('[others...]', 'directories of other stopped nodes (not modified)')
    .option('--delete-missing', 'delete and print keys whose values are in none of the directories')
    .option('-y, --yes', 'do not ask for confirmation')
    .addOption(jsonOption('{"position":7,"valuesRestored":0,"deletedKeys":[]}'))
    .action(
      async (
        directory: string,
        others: readonly string[],
        options: LeaveCommandOptions,
        command: Command,
      ) => {
        const dataDir = dataDirOf(command, context, directory);
        const { deleteMissing = false, yes = false } = options;
        const loss = deleteMissing ? ', and delete the keys whose values are missing' : '';
        await confirmOrRefuse(context, `Permanently remove this directory from its cluster${loss}?`, yes);
        const { leaveCluster } = await import('@htkv/cluster');
        const { position, valuesRestored, deletedKeys } = await leaveCluster(dataDir, {
          deleteMissing,
          others: others.map((other) => pathOf(other, context.io.env)),
        });
        const deleted = deletedKeys.map(printable);
        if (options.json === true)
          return context.stdout.writeJson({ position, valuesRestored, deletedKeys: deleted });
        for (const key of deleted) await context.stdout.write(`${key}\n`);
        await context.stdout.flush();
        const lost = deleted.length === 0 ? '' : `; ${counted(deleted.length, 'keys')} deleted`;
        const taken =
          valuesRestored === 0 ? '' : `, with ${counted(valuesRestored, 'values')} from other nodes`;
        await say(context, `${dataDir} is a plain store at position ${position}${taken}${lost}`);
      },
    );
};

async function statusOf(location: ServerLocation): Promise<ClusterStatus> {
  return (await (await askCluster(location, 'GET', '')).json()) as ClusterStatus;
}

/** Names what `cluster wait` still waits for. */
async function awaitedAt(location: ServerLocation): Promise<string[]> {
  try {
    const { nodes, absent } = await statusOf(location);
    const fetching = nodes.filter(({ state }) => state === 'fetching');
    return [...fetching.map(({ node }) => `${node} (fetching)`), ...absent.map((node) => `${node} (absent)`)];
  } catch (error) {
    if (errorCode(error) !== 'CLUSTER_UNAVAILABLE') throw error;
    return ['the log servers (unreachable from this node)'];
  }
}

function nodeOf(command: Command, context: CommandContext): ServerLocation {
  if (serverOption(command, 'url') === undefined)
    throw usage('this command requires --url with the address of a node');
  return storeOrFolderOf(command, context) as ServerLocation;
}

/** Without a terminal, columns with tabs between them. */
async function tableOfNodes(
  { nodes, absent }: ClusterStatus,
  { stdout, style }: CommandContext,
): Promise<string> {
  const shown = stdout.isTerminal ? grouped : String;
  const rows = [
    ...nodes.map(({ node, state, position, valuesElsewhere }) => [
      withoutControls(node),
      withoutControls(state),
      shown(position),
      shown(valuesElsewhere),
    ]),
    ...absent.map((node) => [withoutControls(node), 'absent', '-', '-']),
  ];
  return stdout.isTerminal
    ? tableOf(COLUMNS, rows, style)
    : rows.map((row) => `${row.join('\t')}\n`).join('');
}
