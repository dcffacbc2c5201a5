/** What the steps of a node's start share, and how they wait for log servers and other nodes. */
import { isDamage } from '@htkv/engine/internal';
import { errorCode, InvariantError } from '@htkv/state';
import { toHex } from '@htkv/state/internal';

import type { ClusterEnvironment } from '../base/environment.ts';
import { LogWentBack, messageOf, NeedsRefill } from '../base/failure.ts';
import { Tasks } from '../node/tasks.ts';
import { spareBytesOf } from '../peers/space.ts';
import { ReplicaDirectory } from '../replica/replica-directory.ts';
import { Replica } from '../replica/replica.ts';
import type { CheckedClusterOptions } from './cluster-options.ts';

const RETRY_MS = 250;
/** Errors of our own packages are final, except those that say that the log did not respond. */
const FINAL = /^(CLUSTER_(?!UNAVAILABLE|OUTCOME_UNKNOWN)|STORAGE_|ENGINE_|VALIDATION_|STATE_\w+_UNSUPPORTED)/;

export class Startup {
  readonly options: CheckedClusterOptions;
  readonly environment: ClusterEnvironment;
  readonly tasks: Tasks;
  readonly directory: ReplicaDirectory;
  #reason: string | undefined;

  constructor(options: CheckedClusterOptions, environment: ClusterEnvironment) {
    this.options = options;
    this.environment = environment;
    this.tasks = new Tasks(environment, options.onWarning);
    this.directory = new ReplicaDirectory(options.dataDir, environment);
    this.tasks.stopped
      .then((reason) => this.#record(reason))
      .catch((error: unknown) =>
        options.onWarning(`cannot record why the node stopped: ${messageOf(error)}`),
      );
  }

  /** Leaves in the directory what the next start has to know of why the node has ended. */
  #record(reason: Error): void {
    if (reason instanceof LogWentBack) this.directory.logWentBack = true;
    if (!this.callsForRefill(reason)) return;
    if (!isDamage(reason)) this.directory.hasDiverged = true;
    this.directory.needsRefill = true;
  }

  /** Whether an error shows that the replica has to be replaced. What is not known to be a replica is never replaced. */
  callsForRefill(error: unknown): boolean {
    return (error instanceof NeedsRefill || isDamage(error)) && this.directory.logId !== undefined;
  }

  /** The bytes that the device has beyond the limit at which sets are refused. */
  spareBytes(): number {
    return spareBytesOf(this.environment.fileSystem.room?.(this.options.dataDir));
  }

  openReplica(dataDir: string = this.options.dataDir): Replica {
    return new Replica({ ...this.options.engine, dataDir }, this.environment);
  }

  /**
   * Makes a new replica beside the old one, and leaves it closed in `directory.staging`. If that fails,
   * nothing is left.
   */
  async buildReplica(build: (replica: Replica) => Promise<void>): Promise<void> {
    const replica = this.openReplica(this.directory.staging);
    try {
      await build(replica);
      await replica.engine.close();
    } catch (error) {
      await replica.engine.close().catch(() => {});
      this.directory.discardStaging();
      throw error;
    }
  }

  /** Reports to the caller of `open` why it waits, if the reason has changed. */
  report(reason: string): void {
    if (reason !== this.#reason) this.options.onWait?.(reason);
    this.#reason = reason;
  }

  /** Repeats `step` until it succeeds, fails for good, or the start is aborted. */
  async retry<Result>(step: () => Promise<Result>): Promise<Result> {
    for (;;) {
      try {
        return await step();
      } catch (error) {
        this.tasks.throwIfStopped();
        if (error instanceof InvariantError || FINAL.test(errorCode(error) ?? '')) throw error;
        this.report(messageOf(error));
        await this.tasks.sleep(RETRY_MS);
      }
    }
  }
}

export function randomId(environment: ClusterEnvironment): string {
  return toHex(environment.randomBytes(12));
}
