/** What a node learns from its regular roll call: whether it has diverged, whether space is short, and who is absent. */
import { clusterFailure } from '../base/failure.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Members } from './members.ts';
import { rollCall, type NodeReport } from './roll-call.ts';
import { shortageOf } from './space.ts';

/** A node that has had no record for so long may be the one that is cut off, and counts no member as absent. */
const SILENCE_MS_MAX = 3_000;
/** Roll calls that a member has to miss, however long they take: this process may have been suspended. */
const MISSED_MIN = 3;

export class Monitor {
  /** Why sets are refused. */
  shortage: string | undefined;
  readonly #node: ClusterNode;
  readonly #members: Members;
  readonly #replaceAfterMs: number;
  #absent = new Map<string, { readonly since: number; readonly missed: number }>();

  constructor(node: ClusterNode, members: Members, replaceAfterMs: number) {
    this.#node = node;
    this.#members = members;
    this.#replaceAfterMs = replaceAfterMs;
  }

  /** Stops the node if two others had other outcomes than it. With one other, either of the two may be wrong. */
  async compare(expected: readonly string[] = this.#members.list.nodes): Promise<NodeReport[]> {
    const { log, replica, tasks } = this.#node;
    const { index, chain } = replica.mark;
    const reports = await rollCall(log, index, expected);
    const others = reports.filter((report) => (report.chain ?? chain) !== chain).map(({ node }) => node);
    if (others.length >= 2) {
      const advice = 'empty its directory, and it fills itself';
      tasks.stop(
        clusterFailure('CLUSTER_DIVERGED', `from ${others.join(', ')} at record ${index}; ${advice}`),
      );
    }
    tasks.throwIfStopped();
    if (reports.length > 0) this.shortage = shortageOf(reports);
    return reports;
  }

  async run(): Promise<void> {
    const { name, tasks } = this.#node;
    // Its own report shows that the roll call works, also while it is not a member.
    const reports = await this.compare([...this.#members.list.nodes, name]);
    const present = new Set(reports.map(({ node }) => node));
    if (!present.has(name) || this.#node.silenceMs > SILENCE_MS_MAX) return this.#absent.clear();
    const { nodes, retired } = this.#members.list;
    if (retired.includes(name)) return;
    if (!nodes.includes(name)) return this.#members.add(name);
    const now = tasks.now();
    this.#absent = new Map(
      nodes
        .filter((node) => !present.has(node))
        .map((node) => {
          const { since, missed } = this.#absent.get(node) ?? { since: now, missed: 0 };
          return [node, { since, missed: missed + 1 }];
        }),
    );
    for (const [node, { since, missed }] of this.#absent) {
      if (missed < MISSED_MIN || now - since < this.#replaceAfterMs) continue;
      if (await this.#members.remove(node, 'absent'))
        tasks.warn(`removed the member ${node}, which is absent`);
    }
  }
}
