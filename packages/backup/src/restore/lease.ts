/**
 * The objects by which a running restore suspends pruning. Every release honours a lease for a day after the date in its name, so
 * these are backdated and renewed: those of a killed restore expire within minutes.
 */
import { hash } from 'node:crypto';
import type { Environment } from '@htkv/engine';

import type { Catalog } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { leaseName, newToken } from '../format/names.ts';
import { CRASHED_AFTER_MS } from '../timelines/expiry.ts';

const LIFE_MS = 300_000;
const RENEWAL_MS = 30_000;
/** A listing that overlaps a renewal must find one of them. */
const KEPT = 2;

/** Failed requests are ignored: a restore with read-only credentials has no lease, and fails if its objects are pruned. */
export class Lease {
  readonly #bucket: Bucket;
  readonly #environment: Environment;
  readonly #token: string;
  /** Oldest first. Each resolves with the name once its upload has ended. */
  #uploads: Promise<string>[] = [];
  #stopTimer: (() => void) | undefined;

  /** A restore takes over the leases that an earlier one with the same `target` has left. */
  constructor(bucket: Bucket, environment: Environment, target: string | undefined) {
    this.#bucket = bucket;
    this.#environment = environment;
    this.#token = target === undefined ? newToken() : hash('sha256', target).slice(0, 12);
  }

  acquire({ leases }: Catalog): Promise<void> {
    const left = [...leases.keys()].filter((name) => name.endsWith(this.#token));
    this.#uploads = left.map((name) => Promise.resolve(name));
    return this.#renew(Math.max(0, (this.#bucket.time ?? 0) - this.#environment.systemTime()));
  }

  release(): Promise<void> {
    this.#stopTimer?.();
    return this.#removeAllBut(0);
  }

  /** `behindMs` is how far the system clock is behind the provider's. */
  async #renew(behindMs: number): Promise<void> {
    const { systemTime, whenever } = this.#environment;
    this.#stopTimer = whenever(RENEWAL_MS, () => void this.#renew(behindMs));
    const name = leaseName(Math.floor(systemTime() + behindMs) + LIFE_MS - CRASHED_AFTER_MS, this.#token);
    const upload = this.#bucket.put(name, Uint8Array.of(1));
    this.#uploads.push(upload.catch(() => undefined).then(() => name));
    await upload.then(
      () => this.#removeAllBut(KEPT),
      () => undefined,
    );
  }

  async #removeAllBut(count: number): Promise<void> {
    const old = this.#uploads.splice(0, this.#uploads.length - count);
    await Promise.allSettled(old.map(async (upload) => this.#bucket.remove(await upload)));
  }
}
