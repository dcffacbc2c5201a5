/** Starts merging and pruning in the background when a listing shows them to be due. */
import { errorCode } from '@htkv/state';

import type { Branch, Catalog } from '../bucket/catalog.ts';
import { parseState } from '../format/names.ts';
import type { Timelines } from '../timelines/classify.ts';
import { deletionOrder, expiredLines, isLeaseLive } from '../timelines/expiry.ts';
import { obsoleteRecords } from './abandoned-uploads.ts';
import { mergeAndPrune } from './merge-and-prune.ts';
import type { ProgressRecord } from './progress-record.ts';
import { keptFrom } from './retention.ts';
import type { ShipperContext } from './shipper-context.ts';
import { SnapshotChecks } from './snapshot-checks.ts';
import { allowForStep, SteadyClock } from './steady-clock.ts';

export class Upkeep {
  /** Never rejects. */
  running: Promise<void> | undefined;
  readonly #context: ShipperContext;
  readonly #record: ProgressRecord;
  readonly #settleMs: number;
  readonly #clock: SteadyClock;
  readonly #startedAt: number;
  readonly #checks: SnapshotChecks;

  constructor(context: ShipperContext, record: ProgressRecord, settleMs: number) {
    const { port, keepMs } = context;
    this.#context = context;
    this.#record = record;
    this.#settleMs = settleMs;
    this.#clock = new SteadyClock(keepMs);
    this.#startedAt = port.now();
    this.#checks = new SnapshotChecks(context.bucket);
    // The clock may have been wrong since the boot, so the time since the last run counts as a step.
    const { mark, parent } = record.progress;
    const lastRunAt = mark?.time ?? (parent === undefined ? Infinity : parseState(parent.state).time);
    for (const behindMs of [Math.max(0, port.now() - lastRunAt), 0])
      this.#clock.read(port.environment.systemTime() - behindMs, port.environment.monotonicTime());
  }

  /** The provider's time, or else the system's without recent forward steps. */
  get trustedTime(): number {
    const { port, bucket } = this.#context;
    return bucket.time ?? this.#clock.read(port.environment.systemTime(), port.environment.monotonicTime());
  }

  /** `uploading` is the id of the state whose snapshot was being uploaded when the listing began, at `listedAt`. */
  startIfDue(
    catalog: Timelines,
    branch: Branch,
    { listedAt, uploading }: { readonly listedAt: number; readonly uploading: string | undefined },
    onEnd: (error?: Error) => void,
  ): void {
    const { port, bucket, keepMs, prune } = this.#context;
    const systemTime = port.environment.systemTime();
    const { trustedTime } = this;
    const now = Math.min(port.now(), trustedTime);
    const staleLeases = [...catalog.leases].flatMap(([name, time]) =>
      isLeaseLive(time, systemTime) || isLeaseLive(time, trustedTime) ? [] : name,
    );
    const terms = {
      keptFrom: Math.min(keptFrom(this.#record.retention, now), this.#keptAfterRestart(catalog)),
      isRestoring: catalog.leases.size > staleLeases.length,
      uploading,
    };
    const mayPrune = prune && !terms.isRestoring && branch === catalog.branches.at(-1);
    const expired = mayPrune ? expiredLines(catalog, terms.keptFrom, now) : [];
    const horizon = this.#moveMark(branch, listedAt);
    if (horizon === undefined && expired.length === 0) return;

    let isAppendOnly = false;
    const remove = (name: string): Promise<void> =>
      bucket.remove(name).catch((error: unknown) => {
        // A backup that keeps everything works without the right to delete. It only remains unmerged.
        isAppendOnly = keepMs === Infinity && errorCode(error) === 'TIERING_DENIED';
        throw error;
      });
    const run = async (): Promise<void> => {
      for (const name of [...staleLeases, ...obsoleteRecords(catalog, branch.line, now)]) await remove(name);
      const objects = { read: bucket.read.bind(bucket), put: bucket.put.bind(bucket), remove };
      if (horizon !== undefined)
        await mergeAndPrune(objects, catalog, branch, { ...terms, horizon }, this.#checks);
      await this.#checks.requireWithout(catalog, expired, terms.keptFrom);
      for (const { name } of expired.flatMap((line) => deletionOrder(catalog, line))) await remove(name);
    };
    const end = (error?: Error): void => {
      this.running = undefined;
      onEnd(isAppendOnly ? undefined : error);
    };
    this.running = run().then(() => end(), end);
  }

  #keptAfterRestart({ objects }: Catalog): number {
    const { port, bucket, keepMs } = this.#context;
    if (bucket.time !== undefined) return Infinity;
    const times = objects.map(({ to }) => to.time);
    return allowForStep(port.now() - keepMs, times, this.#startedAt);
  }

  /** Returns the index of a state that was the tip at least `settleMs` ago, at most once in that period. */
  #moveMark({ tip }: Branch, listedAt: number): number | undefined {
    const { progress } = this.#record;
    if (progress.mark !== undefined && Math.abs(listedAt - progress.mark.time) < this.#settleMs)
      return undefined;
    this.#record.progress = { ...progress, mark: { index: tip.index, time: this.#context.port.now() } };
    return progress.mark?.index;
  }
}
