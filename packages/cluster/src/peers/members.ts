/** The list of members: a system key that is written through the log, so every node sees each version of it. */
import { commitCommand } from '@htkv/store/internal';
import { encodeCommand } from '@htkv/state';
import { ArgumentRangeError } from '@htkv/state/internal';

import type { ClusterNode } from '../node/cluster-node.ts';
import { CLUSTER, decodeForm, MEMBERS, setForm } from '../replica/system-records.ts';
import { FIRST_PROTOCOL, outdatedNode, PROTOCOL } from './protocol.ts';

interface Membership {
  /** The names of the members, sorted. */
  readonly nodes: readonly string[];
  /** The latest nodes that an operator has removed. Such a node stays out until it is started again. */
  readonly retired: readonly string[];
  /** Set by a cold tier: every node keeps all values that are not offloaded. */
  readonly keepsAllValues?: true | undefined;
  /** Whether the log may have lease records. */
  readonly allowsLeases?: true | undefined;
  /** The lowest protocol among the members. It never falls. */
  readonly protocol: number;
}

export interface MemberList extends Membership {
  /** The version of the system key; undefined before the first node has joined. */
  readonly version: number | undefined;
}

const RETIRED_MAX = 64;
/** The form of a list above `FIRST_PROTOCOL`. Nodes of that protocol do not read the number, but refuse the form. */
const FORM_WITH_PROTOCOL = 3;

export class Members {
  readonly #node: ClusterNode;
  #list: MemberList = { nodes: [], retired: [], protocol: FIRST_PROTOCOL, version: undefined };

  constructor(node: ClusterNode) {
    this.#node = node;
  }

  /** The member list, as far as the replica has applied the log. The same object until the list changes. Stops a node that is below its protocol. */
  get list(): MemberList {
    if (this.#node.tasks.reason !== undefined) return this.#list;
    const entry = this.#node.replica.records.getEntry(MEMBERS);
    if (entry !== undefined && entry.version !== this.#list.version) {
      const stored = decodeForm(entry.value, FORM_WITH_PROTOCOL) as Partial<Membership>;
      const list = { protocol: FIRST_PROTOCOL, ...stored, version: entry.version } as MemberList;
      this.#list = list;
      if (list.protocol > PROTOCOL) this.#node.tasks.stop(outdatedNode(this.#node.name, list.protocol));
    }
    return this.#list;
  }

  /** Adds a node that has started, or that was removed for its absence. */
  async add(name: string): Promise<void> {
    await this.#change(({ nodes, retired, protocol }) => {
      if (nodes.includes(name)) return undefined;
      return {
        nodes: [...nodes, name].sort(),
        retired: retired.filter((each) => each !== name),
        protocol: nodes.length === 0 ? PROTOCOL : protocol,
      };
    });
  }

  /**
   * Removes a member; false if the node was not one. Loses no value: a node drops one only after all its new
   * owners have it.
   */
  remove(name: string, why: 'absent' | 'retired'): Promise<boolean> {
    return this.#change(({ nodes, retired }) => {
      if (!nodes.includes(name)) return undefined;
      if (nodes.length === 1)
        throw new ArgumentRangeError(`cannot remove ${name}, the last member; add another node first`);
      return {
        nodes: nodes.filter((each) => each !== name),
        retired: why === 'retired' ? [...retired, name].slice(-RETIRED_MAX) : retired,
      };
    });
  }

  async keepAllValues(keeps: boolean): Promise<void> {
    const keepsAllValues = keeps || undefined;
    await this.#change((list) => (list.keepsAllValues === keepsAllValues ? undefined : { keepsAllValues }));
  }

  async allowLeases(): Promise<void> {
    await this.#change(({ allowsLeases }) => (allowsLeases ? undefined : { allowsLeases: true }));
  }

  /** Does nothing if the list has changed since `version`: a node that has joined meanwhile may have a lower protocol. */
  async raiseProtocol(protocol: number, version: number | undefined): Promise<void> {
    await this.#change((list) =>
      this.list.version === version && protocol > list.protocol ? { protocol } : undefined,
    );
  }

  /** Commits a change of the list, and retries after a conflict. False if `change` returns undefined. */
  async #change(change: (list: Membership) => Partial<Membership> | undefined): Promise<boolean> {
    for (;;) {
      const { version, ...list } = this.list;
      const changed = change(list);
      if (changed === undefined) return false;
      const conditions = [{ system: CLUSTER, key: MEMBERS, version }];
      const next = { ...list, ...changed };
      const form = next.protocol > FIRST_PROTOCOL ? FORM_WITH_PROTOCOL : next.allowsLeases ? 2 : 1;
      const batch = encodeCommand(commitCommand([setForm(MEMBERS, next, form)], { conditions }));
      if ((await this.#node.submit({ batch, requestId: undefined })).applied) return true;
    }
  }
}
