/**
 * Trims the log. The replicas are its only snapshots, so a record is removed only after a majority of
 * `copies` nodes, or of the members if they are fewer, has just confirmed to have it on disk. Every node does this; none coordinates.
 */
import type { LogState } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Members } from './members.ts';
import { rollCall, type NodeReport } from './roll-call.ts';

/** Fewer members count as so many, so that a lone node is never the only one with a record. */
const COUNTED_MIN = 3;
const TRIM_FROM = 1 / 2;
/**
 * From this share of the log's size on, a slow node or a transfer no longer holds trimming back; such a node
 * has to install a new snapshot.
 */
const URGENT_FROM = 3 / 4;

export class Trimmer {
  /** The state of the log as last seen. */
  state: LogState;
  readonly #node: ClusterNode;
  readonly #members: Members;

  constructor(node: ClusterNode, members: Members, state: LogState) {
    this.state = state;
    this.#node = node;
    this.#members = members;
  }

  /** Warns if more copies were asked for than the usual three, and there are too few members for them. */
  checkCopies(): void {
    const { copies, tasks } = this.#node;
    const { length } = this.#members.list.nodes;
    if (copies > Math.max(COUNTED_MIN, length))
      tasks.warn(
        `the cluster is set to ${copies} copies, but has only ${length} ${length === 1 ? 'member' : 'members'}; add nodes to store all copies`,
      );
  }

  async run(): Promise<void> {
    const { log, replica } = this.#node;
    await this.#refresh();
    while (this.state.bytes > this.state.bytesMax * TRIM_FROM) {
      const { nodes } = this.#members.list;
      const copies = Math.min(this.#node.copies, Math.max(COUNTED_MIN, nodes.length));
      // A full log keeps a new node from becoming a member, so its report has to be waited for.
      const reports = await rollCall(log, replica.mark.index, nodes.length >= copies ? nodes : undefined);
      // Trimming addresses the log by its name, so its id is checked at the last moment.
      await this.#refresh();
      const index = trimIndex(this.state, reports, copies);
      if (index < this.state.first) {
        if (this.state.bytes <= this.state.bytesMax * URGENT_FROM) return;
        const needed = Math.floor(copies / 2) + 1;
        throw new Error(
          'the log is nearly full, and its oldest ' +
            `records cannot be removed until ${needed} running nodes have them; start the stopped nodes`,
        );
      }
      await log.trim(index);
      await this.#refresh();
    }
  }

  /** Throws if the log is gone, which becomes a warning if it lasts. */
  async #refresh(): Promise<void> {
    const { log, follower, tasks } = this.#node;
    const state = await log.state();
    tasks.throwIfStopped();
    if (state?.id !== this.state.id)
      throw new Error(
        'the log is missing from the log servers; if they have lost it, stop this node and turn its directory into a plain store with `htkvctl cluster leave`',
      );
    this.state = state;
    follower.learnOf(state.last);
  }
}

/** The last record to remove: at most the older half of the log. Below `first` if there is none. */
export function trimIndex(
  { first, last, bytes, bytesMax }: LogState,
  reports: readonly Pick<NodeReport, 'index' | 'transferIndex'>[],
  copies: number,
): number {
  if (bytes <= bytesMax * TRIM_FROM) return 0;
  const indexes = reports.map(({ index }) => index).sort((left, right) => right - left);
  const confirmed = indexes[Math.floor(copies / 2)] ?? 0;
  const needed = reports.map(({ index, transferIndex = index }) => Math.min(index, transferIndex));
  const isUrgent = bytes > bytesMax * URGENT_FROM;
  return Math.min(confirmed, Math.floor((first + last) / 2), ...(isUrgent ? [] : needed));
}
