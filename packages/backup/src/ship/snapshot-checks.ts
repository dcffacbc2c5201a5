/** Reads a snapshot or changes before another copy of their data is deleted. Verifying their checksums requires no key. */
import type { CodedError } from '@htkv/state';

import { backupFailure, isLoss, objectDamaged } from '../base/failure.ts';
import type { Catalog, Snapshot, Step } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { parseName } from '../format/names.ts';
import { piecesOf } from '../format/piece.ts';
import { baseOf, intactPathTo, isComplete, type Stretch } from '../timelines/restore-path.ts';

export class SnapshotChecks {
  readonly #bucket: Bucket;
  /** By name, so that a damaged snapshot is not downloaded again at each listing. */
  readonly #damaged = new Map<string, CodedError>();
  /** By identity, so that a result holds for one listing. */
  readonly #intact = new WeakSet<Snapshot>();

  constructor(bucket: Bucket) {
    this.#bucket = bucket;
  }

  /** Undefined if the snapshot is intact. */
  async damageOf(snapshot: Snapshot): Promise<CodedError | undefined> {
    const known = this.#damaged.get(snapshot.name);
    if (known !== undefined || this.#intact.has(snapshot)) return known;
    try {
      for (const part of snapshot.parts)
        for await (const { header } of piecesOf(part.name, await this.#bucket.read(part)))
          if (header.name !== part.name)
            throw objectDamaged(part.name, `it contains the data of another object, ${header.name}`);
      this.#intact.add(snapshot);
    } catch (error) {
      if (!isLoss(error)) throw error;
      const message =
        `${error.message}; this snapshot cannot be restored, ` +
        'so older backup objects are kept until the next snapshot is uploaded';
      this.#damaged.set(snapshot.name, backupFailure('BACKUP_DAMAGED', message, error.details));
    }
    return this.#damaged.get(snapshot.name);
  }

  /** Rejects with `BACKUP_DAMAGED` if, without `lines`, the latest state or a time since `keptFrom` has only damaged snapshots. */
  async requireWithout(catalog: Catalog, lines: readonly string[], keptFrom: number): Promise<void> {
    const branches = catalog.branches.filter(({ line }) => !lines.includes(line));
    if (branches.length === catalog.branches.length) return;
    const rest = { ...catalog, branches };
    for (const branch of branches) {
      const whole = branch.snapshots.filter(isComplete);
      const first = whole.findLast(({ state }) => state.time <= keptFrom) ?? whole[0];
      if (first !== undefined && lines.includes(baseOf(catalog, branch)?.other ?? ''))
        await this.#requirePath(rest, { branch, end: first.state, until: Infinity });
      if (branch === branches.at(-1))
        await this.#requirePath(rest, { branch, end: branch.tip, until: Infinity });
    }
  }

  async #requirePath(catalog: Catalog, last: Stretch): Promise<void> {
    const tried = new Set<Snapshot>();
    const isUsable = (snapshot: Snapshot): boolean => isComplete(snapshot) && !tried.has(snapshot);
    let damage: CodedError | undefined;
    for (;;) {
      const path = intactPathTo(catalog, last, isUsable);
      if (path === undefined) break;
      damage = await this.damageOf(path.snapshot);
      if (damage === undefined) return;
      tried.add(path.snapshot);
    }
    if (damage !== undefined) throw damage;
  }
}

/** The bytes of a step, if its pieces are whole and lead from its first state to its last. */
export async function readVerified(bucket: Pick<Bucket, 'read'>, step: Step): Promise<Uint8Array> {
  const bytes = await bucket.read(step);
  let reached: string | undefined = step.from.id;
  for await (const { header } of piecesOf(step.name, bytes)) {
    const span = parseName(header.name);
    reached = span?.from.id === reached ? span?.to.id : undefined;
  }
  if (reached !== step.to.id)
    throw objectDamaged(step.name, 'it holds the wrong changes (its contents do not match its name)');
  return bytes;
}
