/** What the server keeps of a write with an `Idempotency-Key`, as JSON. */
import type { Commit } from '@htkv/engine';
import { firstForm } from '@htkv/store/internal';
import type { CommitPlan } from '@htkv/namespaces/internal';

export interface KeptWrite {
  /** A digest of method, URL, conditions and body. */
  readonly request: string;
  /** The run of the server that has made the write; only in a store without receipts. */
  readonly run?: string;
  /** In a store without receipts, missing between the write and the record of its result. */
  readonly commit?: Commit;
  /** The value of a counter after the write, or the number of keys that were deleted. */
  readonly sum?: number | undefined;
  /** In a cluster, in place of `commit`: the id under which the nodes keep it. */
  readonly requestId?: string;
  /** The same for a write to a namespace. 0.3.0 would take a `requestId` for that of a plain commit. */
  readonly planned?: CommitPlan & { readonly requestId: string };
  /** In a cluster, in place of `sum`: the keys of a range that were deleted before that commit. */
  readonly removedBefore?: number;
}

/** The record of a write with an `Idempotency-Key`: its key, content and expiry. */
export interface RequestMark {
  /** Its key in the `RESPONSES` system key space. */
  readonly key: string;
  readonly kept: KeptWrite;
  /** In milliseconds since the epoch. */
  readonly expiresAt: number;
}

export function decodeKeptWrite(bytes: Uint8Array): KeptWrite {
  const kept = JSON.parse(
    new TextDecoder().decode(firstForm(bytes, 'the stored response to a request')),
  ) as KeptWrite;
  if (kept.commit === undefined) return kept;
  // JSON has turned the versions of unapplied commands into `null`.
  const versions = kept.commit.versions.map((version) => version ?? undefined);
  return { ...kept, commit: { ...kept.commit, versions } };
}
