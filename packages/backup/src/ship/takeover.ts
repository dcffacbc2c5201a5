/**
 * Lets a node of a cluster take the turn from one whose uploads fail. It first proves that it can upload: while the bucket is down
 * for all nodes, the turn has to stay with the one that holds the unshipped history.
 */
import type { Environment } from '@htkv/engine';
import type { BackupPort } from '@htkv/engine/internal';
import { backOff, untilAborted } from '@htkv/store/internal';

import { openBucket } from '../bucket/open-bucket.ts';
import { leaseName } from '../format/names.ts';
import type { BackupStats, ContinuousBackupOptions } from './continuous-backup.ts';

const LAG_MS_MIN = 5000;
const PAUSE_MS_MAX = 300_000;
const PROBE_PAUSE_MS = 2000;

export class Takeover {
  readonly #port: BackupPort;
  readonly #environment: Environment;
  readonly #stopped: AbortSignal;
  /** The shipper's number of failures when this node first reached the bucket. */
  #failuresSeen: number | undefined;
  #takeovers = 0;
  #pauseMs = PROBE_PAUSE_MS;
  #nextAt = 0;

  constructor(port: BackupPort, environment: Environment, stopped: AbortSignal) {
    this.#port = port;
    this.#environment = environment;
    this.#stopped = stopped;
  }

  /** Gets the figures of the node that ships. */
  consider({ failure, failures, lagMs }: BackupStats, options: ContinuousBackupOptions): void {
    const { monotonicTime } = this.#environment;
    if (failure === undefined && lagMs < LAG_MS_MIN) this.#failuresSeen = undefined;
    const isStuck = lagMs >= LAG_MS_MIN && failure?.code?.startsWith('TIERING_') === true;
    if (!isStuck || monotonicTime() < this.#nextAt || this.#port.takeOver === undefined) return;
    this.#nextAt = Infinity;
    void this.#attempt(failures, options)
      .catch(() => (this.#failuresSeen = undefined))
      .then(() => (this.#nextAt = monotonicTime() + this.#pauseMs));
  }

  async #attempt(failures: number, options: ContinuousBackupOptions): Promise<void> {
    const bucket = await openBucket(options.to, options);
    const probe = async (): Promise<void> => {
      // An expired lease, which upkeep deletes if this does not.
      const name = leaseName(0);
      await bucket.put(name, Uint8Array.of(1));
      await bucket.remove(name).catch(() => undefined);
    };
    this.#pauseMs = PROBE_PAUSE_MS;
    await untilAborted(probe(), this.#stopped).finally(() => bucket.close());
    // After an outage, the shipper gets another attempt first.
    if (failures <= (this.#failuresSeen ??= failures)) return;
    this.#failuresSeen = undefined;
    // A bucket may accept the probe and refuse large objects from every node.
    this.#pauseMs = backOff(LAG_MS_MIN, PAUSE_MS_MAX, (this.#takeovers += 1));
    await this.#port.takeOver?.();
  }
}
