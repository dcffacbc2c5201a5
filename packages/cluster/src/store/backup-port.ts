/**
 * Which node ships a continuous backup: the one that the system key `shipper` names. The others ask it for its figures, and
 * replace it when it stops responding. So keeping the turn takes no write, which would have to be shipped in its turn.
 */
import type { KvStore, SingleInput, SingleNodeEngine } from '@htkv/engine';
import { commitCommand } from '@htkv/store/internal';
import type { BackupPort, BackupRequest, BackupResponder, ClusterSeat } from '@htkv/engine/internal';
import { encodeCommand } from '@htkv/state';

import { clusterFailure } from '../base/failure.ts';
import { decodeJson, encodeJson } from '../log/json-message.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { CLUSTER, decodeRecord, setRecord, SHIPPER } from '../replica/system-records.ts';
import type { RunningNode } from '../start/running-node.ts';

interface Shipper {
  readonly node: string;
  readonly version: number;
}

const STATS_MS = 1_000;
/** The requests for figures in a row that a shipper has to miss. They are a second apart. */
const MISSED_MIN = 6;
/** A node that has had no record for so long may be cut off: it uploads nothing, and replaces no other. */
const SILENCE_MS_MAX = 3_000;

export class NodeBackupPort implements BackupPort {
  readonly seat: ClusterSeat;
  responder: BackupResponder | undefined;
  readonly #node: ClusterNode;
  #missed = { version: 0, count: 0 };
  #isServing = false;

  constructor({ node, backups }: RunningNode, store: KvStore) {
    this.#node = node;
    this.seat = {
      logId: node.replica.mark.id,
      replica: node.replica.engine,
      store,
      takeSnapshot: () => backups.take(),
      requireTurn: () => {
        if (this.#isCutOff || this.#shipper?.node !== node.name)
          throw clusterFailure(
            'CLUSTER_UNAVAILABLE',
            'this node has stopped uploading, because another node may have taken over the backup',
          );
      },
    };
  }

  async claim(): Promise<SingleNodeEngine | undefined> {
    const { name, replica } = this.#node;
    const shipper = this.#shipper;
    this.#serve();
    if (shipper?.node === name) return replica.engine;
    const isFree =
      shipper === undefined || (shipper.version === this.#missed.version && this.#missed.count >= MISSED_MIN);
    if (!isFree || this.#isCutOff) return undefined;
    return (await this.#replace(shipper, setRecord(SHIPPER, name))) ? replica.engine : undefined;
  }

  /** Takes the turn from a node that responds but cannot upload. */
  async takeOver(): Promise<void> {
    if (!this.#isCutOff) await this.#replace(this.#shipper, setRecord(SHIPPER, this.#node.name));
  }

  async release(): Promise<void> {
    const shipper = this.#shipper;
    if (shipper?.node === this.#node.name)
      await this.#replace(shipper, { type: 'delete', system: CLUSTER, key: SHIPPER });
  }

  async ask(request: BackupRequest): Promise<unknown> {
    const { name, log, tasks, timeoutMs } = this.#node;
    const shipper = this.#shipper;
    if (shipper === undefined) return undefined;
    if (shipper.node === name) return this.#respond(request);
    const asking = log.ask(
      subjectOf(shipper.node),
      encodeJson(request),
      request === 'stats' ? STATS_MS : timeoutMs,
    );
    const bytes = await tasks.unlessStopped(asking.catch(() => undefined));
    const { response } = bytes === undefined ? {} : (decodeJson(bytes) as { response?: unknown });
    if (request === 'stats') {
      const before = this.#missed.version === shipper.version ? this.#missed.count : 0;
      const isMissed = response === undefined && !this.#isCutOff;
      this.#missed = { version: shipper.version, count: isMissed ? before + 1 : 0 };
    }
    return response;
  }

  get #shipper(): Shipper | undefined {
    this.#node.requireOpen();
    const entry = this.#node.replica.records.getEntry(SHIPPER);
    return entry && { node: decodeRecord(entry.value) as string, version: entry.version };
  }

  get #isCutOff(): boolean {
    return this.#node.recordAgeMs > SILENCE_MS_MAX;
  }

  #serve(): void {
    if (this.#isServing) return;
    this.#isServing = true;
    this.#node.log.serve(subjectOf(this.#node.name), async (request) =>
      encodeJson({ response: await this.#respond(decodeJson(request) as BackupRequest) }),
    );
  }

  async #respond(request: BackupRequest): Promise<unknown> {
    if (request === 'flush') await this.#node.beforeRead();
    // A node that has messages and no records could ship nothing new.
    return this.#isCutOff ? undefined : this.responder?.(request);
  }

  async #replace(shipper: Shipper | undefined, command: SingleInput): Promise<boolean> {
    const conditions = [{ system: CLUSTER, key: SHIPPER, version: shipper?.version }];
    const batch = encodeCommand(commitCommand([command], { conditions }));
    return (await this.#node.submit({ batch, requestId: undefined })).applied;
  }
}

function subjectOf(node: string): string {
  return `backup.${node}`;
}
