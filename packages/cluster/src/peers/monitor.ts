/** What a node learns from its regular roll call: whether it has diverged, whether space is short, and which nodes and copies are missing. */
import { clusterFailure, NeedsRefill, USE_NEW_DIRECTORY } from '../base/failure.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { hasMissed } from '../replica/system-records.ts';
import type { Members } from './members.ts';
import { FIRST_PROTOCOL } from './protocol.ts';
import { rollCall, type Digest, type NodeReport } from './roll-call.ts';
import { shortageOf } from './space.ts';

/** A node that has had no record for so long may be the one that is cut off, and counts no member as absent. */
const SILENCE_MS_MAX = 3_000;
/** Roll calls that a member has to miss, however long they take: this process may have been suspended. */
const MISSED_MIN = 3;

export class Monitor {
  /** Why sets are refused. */
  shortage: string | undefined;
  /** The members that have missed the last two roll calls. */
  absentMembers: readonly string[] = [];
  /** The values that the other running members lack of their shards, summed. */
  valuesMissingElsewhere = 0;
  /** The nodes whose contents differed from this node's, when they were last compared. */
  readonly differing: Set<string> = new Set();
  #silent: readonly string[] = [];
  readonly #node: ClusterNode;
  readonly #members: Members;
  readonly #replaceAfterMs: number;
  readonly #digest: () => Digest | undefined;
  #absent = new Map<string, { readonly since: number; readonly missed: number }>();

  constructor(node: ClusterNode, members: Members, replaceAfterMs: number, digest: () => Digest | undefined) {
    this.#digest = digest;
    this.#node = node;
    this.#members = members;
    this.#replaceAfterMs = replaceAfterMs;
  }

  /** Stops the node if it has missed a loss, or two others had other outcomes. With one other, either may be wrong. */
  async compare(expected: readonly string[] = this.#members.list.nodes): Promise<NodeReport[]> {
    const { log, replica, tasks } = this.#node;
    const { index, chain } = replica.mark;
    const reports = await rollCall(log, index, expected);
    const witness = reports.find(({ lastLoss }) => hasMissed(replica.mark, lastLoss));
    if (witness !== undefined) {
      // With the same outcomes only its mark differs, so the others may still repair their keys from it.
      const code = witness.chain === chain ? 'STORAGE_CORRUPT' : 'CLUSTER_DIVERGED';
      tasks.stop(
        new NeedsRefill(
          code,
          'this replica may be inconsistent with the other nodes: ' +
            'it applied a write using keys that are damaged on those nodes',
        ),
      );
    }
    const others = reports
      .filter((report) => !hasMissed(report, replica.mark.lastLoss))
      .filter((report) => (report.chain ?? chain) !== chain)
      .map(({ node }) => node);
    if (others.length >= 2) {
      tasks.stop(
        clusterFailure(
          'CLUSTER_DIVERGED',
          `its write results do not match those of ${others.join(', ')} at record ${index}; ` +
            USE_NEW_DIRECTORY,
        ),
      );
    }
    this.#compareDigests(reports);
    tasks.throwIfStopped();
    if (reports.length > 0) this.#note(reports);
    return reports;
  }

  #note(reports: readonly NodeReport[]): void {
    const { name } = this.#node;
    const others = this.#members.list.nodes.filter((node) => node !== name);
    const silent = others.filter((member) => !reports.some(({ node }) => node === member));
    this.absentMembers = silent.filter((node) => this.#silent.includes(node));
    this.#silent = silent;
    this.valuesMissingElsewhere = reports
      .filter(({ node }) => others.includes(node))
      .reduce((sum, { valuesMissing }) => sum + valuesMissing, 0);
    this.shortage = shortageOf(reports);
    for (const node of this.differing) if (!others.includes(node)) this.differing.delete(node);
  }

  /** Warns of each node with other contents, and stops this one if a majority of the members, and at least two, agree against it. */
  #compareDigests(reports: readonly NodeReport[]): void {
    const { tasks } = this.#node;
    const own = this.#digest();
    if (own === undefined) return;
    for (const { node, digest } of reports) {
      if (!this.#members.list.nodes.includes(node)) continue;
      // A node without a digest has started since, and may have been refilled.
      if (digest === undefined || digest.checksum === own.checksum) this.differing.delete(node);
      else if (digest.index === own.index && !this.differing.has(node)) {
        this.differing.add(node);
        tasks.warn(
          `the contents of this replica differ from those of node ${node} at log record ${own.index}; ` +
            'a node that disagrees with the majority will stop, and must then be restarted',
        );
      }
    }
    const compared = reports.filter(({ digest }) => digest?.index === own.index);
    for (const [checksum, camp] of Map.groupBy(compared, ({ digest }) => digest!.checksum)) {
      if (checksum === own.checksum || camp.length <= Math.max(1, this.#members.list.nodes.length / 2))
        continue;
      const names = camp.map(({ node }) => node).join(', ');
      tasks.stop(
        new NeedsRefill('CLUSTER_DIVERGED', `the contents of this replica differ from those of ${names}`),
      );
    }
  }

  async run(): Promise<void> {
    const { name, tasks } = this.#node;
    const { version } = this.#members.list;
    // Its own report shows that the roll call works, also while it is not a member.
    const reports = await this.compare([...this.#members.list.nodes, name]);
    const present = new Set(reports.map(({ node }) => node));
    if (!present.has(name) || this.#node.recordAgeMs > SILENCE_MS_MAX) return this.#absent.clear();
    const { nodes, retired } = this.#members.list;
    if (retired.includes(name)) return;
    if (!nodes.includes(name)) return this.#members.add(name);
    if (nodes.every((node) => present.has(node))) {
      const lowest = Math.min(...reports.map(({ protocol = FIRST_PROTOCOL }) => protocol));
      await this.#members.raiseProtocol(lowest, version);
    }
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
