/** The placement of the current member list, and the one rule for when a node may do without a value. */
import type { ClusterNode } from '../node/cluster-node.ts';
import type { MemberList, Members } from '../peers/members.ts';
import { rollCall } from '../peers/roll-call.ts';
import { Placement } from './placement.ts';

export interface ShardLayout {
  readonly list: MemberList;
  /** How many nodes keep each value. */
  readonly copies: number;
  readonly placement: Placement;
}

export class ShardMap {
  readonly #node: ClusterNode;
  readonly #members: Members;
  #layout: ShardLayout | undefined;

  constructor(node: ClusterNode, members: Members) {
    this.#node = node;
    this.#members = members;
  }

  /** The layout of the current member list; the same object until the list changes. */
  get layout(): ShardLayout {
    const { list } = this.#members;
    if (this.#layout?.list !== list) {
      const copies = list.keepsAllValues === true ? Number.POSITIVE_INFINITY : this.#node.copies;
      this.#layout = { list, copies, placement: new Placement(list.nodes, copies) };
    }
    return this.#layout;
  }

  /**
   * Whether every member but `dropper` has on disk all values of its shards, up to the record `index`. A node reports that only
   * after it has fetched what it lacks, and before it drops anything, so no two nodes drop a value on each other's word.
   */
  async isSafeToDrop({ list }: ShardLayout, index: number, dropper: string): Promise<boolean> {
    const others = list.nodes.filter((node) => node !== dropper);
    const reports = await rollCall(this.#node.log, index, others);
    const sure = reports.filter((report) => report.whole === list.version && report.index >= index);
    return others.every((other) => sure.some(({ node }) => node === other));
  }
}
