/**
 * Keeps a second store from shipping to a location. The store that ships rewrites an object of its own, its claim, at intervals.
 *
 * No conditional write is needed: a store writes its claim before it lists the others, so of two that begin together at least one
 * sees the other. No clocks are compared: a claim has expired once a reader has seen it unchanged for the lifetime in its name.
 */
import { hash } from 'node:crypto';
import { statSync } from 'node:fs';
import type { Environment } from '@htkv/engine';
import { processIdentity } from '@htkv/engine/internal';

import { backupFailure, isLoss } from '../base/failure.ts';
import type { Catalog } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { claimName, newToken, RELEASED_BYTES, revocationName, type ClaimName } from '../format/names.ts';

const INTERVALS_PER_RENEWAL = 5;
const RENEWAL_MS_MIN = 1000;
const RENEWAL_MS_MAX = 15_000;
/** The holder relies on its claim for one renewal less. */
const RENEWALS_PER_LIFE = 4;
const POLL_MS = 500;
const REVOCATIONS_MAX = 3;
const CONTENT_BYTES = 12;

interface Moment {
  readonly monotonic: number;
  readonly system: number;
}

/** The store that wants a location. */
export interface Claimant {
  /** Equal only for runs that cannot ship at the same time. */
  readonly holder: string;
  readonly environment: Environment;
  readonly signal?: AbortSignal | undefined;
}

export class Claim {
  /** Whether it is waiting to see if another store is alive. */
  isWaiting = false;
  readonly renewalMs: number;
  readonly #bucket: Bucket;
  readonly #claimant: Claimant;
  readonly #run = newToken();
  readonly #expired = new Set<string>();
  /** New for each acquisition, because another store may be about to delete the last one as expired. */
  #name = '';
  /** When the last successful upload began, by both clocks: the monotonic one stops while the machine sleeps. */
  #renewedAt: Moment | undefined;
  #mayExist = false;
  #isClosed = false;
  /** The last request for the object, so that no upload overtakes its removal. Never rejects. */
  #writing: Promise<unknown> = Promise.resolve();
  #stopTimer: (() => void) | undefined;

  constructor(bucket: Bucket, claimant: Claimant, intervalMs: number) {
    this.#bucket = bucket;
    this.#claimant = claimant;
    this.renewalMs = Math.min(
      RENEWAL_MS_MAX,
      Math.max(RENEWAL_MS_MIN, Math.ceil(intervalMs * INTERVALS_PER_RENEWAL)),
    );
  }

  get isHeld(): boolean {
    if (this.#renewedAt === undefined) return false;
    const { monotonicTime, systemTime } = this.#claimant.environment;
    const ageMs = Math.max(
      monotonicTime() - this.#renewedAt.monotonic,
      systemTime() - this.#renewedAt.system,
    );
    return ageMs < this.renewalMs * (RENEWALS_PER_LIFE - 1);
  }

  /** As {@link awaitVacancy}; also rejects for the rest of this run once the location was taken over. */
  async awaitVacancy(listed: Catalog): Promise<Catalog> {
    this.isWaiting = rivalsIn(listed, this.#claimant).length > 0;
    try {
      if (this.#isRevoked(listed))
        throw backupFailure(
          'BACKUP_IN_USE',
          `${this.#bucket.location} was taken over by another store, so this one is no longer backed up; give it a location of its own`,
        );
      return await awaitVacancy(this.#bucket, listed, this.#claimant, this.#expired);
    } catch (error) {
      await this.release();
      throw error;
    } finally {
      this.isWaiting = false;
    }
  }

  /** Resolves with a listing that shows no other store. Rejects with `BACKUP_IN_USE`, and with the errors of requests. */
  async acquire(): Promise<Catalog> {
    const { holder, environment } = this.#claimant;
    for (;;) {
      await this.release();
      if (this.#isClosed) throw backupFailure('BACKUP_CLOSED', 'the backup is closed');
      const begunAt = this.#now;
      this.#name = claimName(holder, this.#run, this.renewalMs * RENEWALS_PER_LIFE);
      await this.#upload();
      const listed = await this.#bucket.catalog();
      const isVacant = rivalsIn(listed, this.#claimant).every(({ name }) => this.#expired.has(name));
      if (isVacant && !this.#isRevoked(listed)) {
        for (const { name } of listed.claims) if (name !== this.#name) await withdraw(this.#bucket, name);
        if (this.#mayExist) this.#hold(begunAt);
        return listed;
      }
      await this.release();
      await this.awaitVacancy(listed);
      // Both may have given way.
      await pause(this.#claimant, environment.randomBytes(1)[0]!);
    }
  }

  /** Never rejects: a claim that stays behind expires. */
  async release(): Promise<void> {
    this.#lapse();
    if (!this.#mayExist) return void (await this.#writing);
    this.#mayExist = false;
    const name = this.#name;
    await this.#write(() => withdraw(this.#bucket, name));
  }

  /** Releases it for good. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.release();
  }

  get #now(): Moment {
    const { monotonicTime, systemTime } = this.#claimant.environment;
    return { monotonic: monotonicTime(), system: systemTime() };
  }

  #isRevoked({ revocations }: Catalog): boolean {
    return revocations.has(revocationName(this.#run));
  }

  #hold(since: Moment): void {
    this.#renewedAt = since;
    this.#stopTimer = this.#claimant.environment.whenever(this.renewalMs, () => void this.#renew(since));
  }

  #lapse(): void {
    this.#stopTimer?.();
    this.#renewedAt = undefined;
  }

  /** A claim that has lapsed is left to {@link acquire}, because another store may have taken its place. */
  async #renew(last: Moment): Promise<void> {
    const begunAt = this.#now;
    const isCurrent = (): boolean => this.#renewedAt === last && this.isHeld;
    try {
      const isThere = isCurrent() && (await contentOf(this.#bucket, this.#name)) !== undefined;
      if (!isCurrent()) return;
      if (!isThere) return this.#lapse();
      await this.#upload();
      if (isCurrent()) this.#hold(begunAt);
    } catch {
      // The shipper reports a failure that lasts, when it acquires the claim again.
      if (isCurrent()) this.#lapse();
    }
  }

  #upload(): Promise<void> {
    this.#mayExist = true;
    const name = this.#name;
    return this.#write(() => this.#bucket.replace(name, Buffer.from(newToken())));
  }

  #write(request: () => Promise<void>): Promise<void> {
    const done = this.#writing.then(request);
    this.#writing = done.catch(() => undefined);
    return done;
  }
}

/** Equal for the runs of one directory, which its lock keeps apart. A copy, even a snapshot of the volume, has another. */
export function holderOfDirectory(dataDir: string): string {
  const { bootId, host } = processIdentity();
  const { dev, ino } = statSync(dataDir, { bigint: true, throwIfNoEntry: false }) ?? {};
  return holderOf(`${bootId ?? host}/${dev}/${ino}`);
}

/** The nodes of a cluster take turns, and so are one holder. */
export function holderOf(identity: string): string {
  return hash('sha256', identity).slice(0, 12);
}

/** The claims of other stores. */
export function rivalsIn({ claims }: Catalog, { holder }: Pick<Claimant, 'holder'>): ClaimName[] {
  return claims.filter((claim) => claim.holder !== holder);
}

/**
 * Waits until the claims of other stores are released or have expired, and resolves with a listing from after that. Rejects with
 * `BACKUP_IN_USE` as soon as one is renewed.
 */
export async function awaitVacancy(
  bucket: Bucket,
  listed: Catalog,
  claimant: Claimant,
  expired: Set<string> = new Set(),
): Promise<Catalog> {
  const { monotonicTime } = claimant.environment;
  const seen = new Map<string, { readonly content: string | undefined; readonly since: number }>();
  for (let catalog = listed; ;) {
    const rivals = rivalsIn(catalog, claimant).filter(({ name }) => !expired.has(name));
    if (rivals.length === 0) return catalog;
    if (seen.size > 0) await pause(claimant, POLL_MS);
    let hasChanged = false;
    for (const { name, lifeMs } of rivals) {
      const askedAt = monotonicTime();
      const content = await contentOf(bucket, name);
      const first = seen.get(name) ?? { content, since: monotonicTime() };
      seen.set(name, first);
      if (content !== undefined && content !== first.content) throw inUse(bucket);
      if (askedAt - first.since >= lifeMs) {
        expired.add(name);
        await withdraw(bucket, name);
      }
      hasChanged ||= content === undefined || expired.has(name);
    }
    if (hasChanged) catalog = await bucket.catalog();
  }
}

/** Ends the claims of other stores for good, and resolves once none of them can still rely on its claim. */
export async function revokeClaims(bucket: Bucket, claimant: Claimant): Promise<number> {
  const revoked = new Set<string>();
  for (let attempt = 1; ; attempt += 1) {
    const rivals = rivalsIn(await bucket.catalog(), claimant);
    if (rivals.length === 0) return revoked.size;
    if (attempt > REVOCATIONS_MAX)
      throw backupFailure(
        'BACKUP_IN_USE',
        `another store keeps claiming ${bucket.location}; stop it, and try again`,
      );
    for (const { name, run } of rivals) {
      await bucket.put(revocationName(run), Uint8Array.of(1));
      await withdraw(bucket, name);
      revoked.add(run);
    }
    // A renewal that was under way brings its claim back.
    await pause(claimant, Math.max(...rivals.map(({ lifeMs }) => lifeMs)));
  }
}

/** Undefined if the claim is released. */
async function contentOf(bucket: Bucket, name: string): Promise<string | undefined> {
  try {
    const bytes = await bucket.read({ name, bytes: CONTENT_BYTES });
    return bytes.length === RELEASED_BYTES ? undefined : Buffer.from(bytes).toString('hex');
  } catch (error) {
    if (isLoss(error)) return undefined;
    throw error;
  }
}

/** A backup that keeps everything needs no right to delete. Never rejects: a claim that stays behind expires. */
function withdraw(bucket: Bucket, name: string): Promise<void> {
  return bucket
    .remove(name)
    .catch(() => bucket.replace(name, new Uint8Array(RELEASED_BYTES)))
    .catch(() => undefined);
}

async function pause({ environment, signal }: Claimant, delayMs: number): Promise<void> {
  await new Promise<void>((resolve) => void environment.later(delayMs, resolve));
  signal?.throwIfAborted();
}

function inUse({ location }: Bucket): Error {
  return backupFailure(
    'BACKUP_IN_USE',
    `another running store backs up to ${location}; give each store a location of its own. If this one belongs to this store, ` +
      "take it back with `htkvctl backups take-over`. Only to continue from the other store's data, stop that store and start this one on an empty directory",
  );
}
