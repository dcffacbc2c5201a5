/**
 * Which store may add and remove objects under a prefix of a bucket. The object `owner` holds its claim, and each job that
 * moves or removes anything first advances the generation of that claim. So a copy of the store's directory is outdated as
 * soon as the original has run a job. A store that was restored from a backup has no claim at all. Both can still read.
 *
 * A claim is durable in the store before it is uploaded, so the bucket never has a later one of this store than the store knows.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { tieringFailure } from '@htkv/object-store/internal';
import { errorCode, utf8 } from '@htkv/state';
import { firstForm } from '@htkv/state/internal';

import type { PrefixClaim } from '../local/records.ts';
import { requireObjects } from './location.ts';
import type { TierContext } from './tier-context.ts';
import { findLoss } from './verification.ts';

const MARKER = 'owner';
const MARKER_BYTES_MAX = 100;
/** A store that has been pointed at other prefixes still knows its claims on the last few. */
const CLAIMS_KEPT = 4;

/**
 * Makes sure that this store owns the prefix: claims one without an owner, and with `advances` begins a new generation.
 * Rejects with `TIERING_PREFIX_TAKEN`, `TIERING_WRONG_LOCATION`, and with what requests reject with.
 */
export async function claimPrefix(context: TierContext, advances: boolean): Promise<void> {
  const found = await readMarker(context);
  const own = found && (await requireOwnClaim(context, found));
  await requireObjects(context, own !== undefined);
  if (found === undefined || own === undefined)
    await context.objects.put(MARKER, await record(context, newClaim(context)));
  else if (advances) {
    // A claim whose upload has failed may still arrive, so it is repeated as it is.
    const next = own.generation > found.generation ? own : nextClaim(own.name, own.generation);
    await context.objects.replace(MARKER, await record(context, next));
  }
}

/**
 * Makes this store the owner, whichever store is the owner now. Rejects with `TIERING_WRONG_LOCATION`, and
 * with the errors of requests.
 */
export async function takePrefix(context: TierContext): Promise<void> {
  await requireObjects(context, false);
  const loss = await findLoss(context);
  // The present owner may have rewritten these values, and its objects would become garbage.
  if (loss !== undefined) {
    loss.message =
      `cannot take over the cold tier, because ${loss.message}. ` +
      'List the affected keys with `htkvctl tier verify`; ' +
      'if no other store has their values, delete or overwrite them and retry';
    throw loss;
  }
  await context.objects.replace(MARKER, await record(context, newClaim(context)));
}

/**
 * Checks the ownership again, right before an object is removed. Rejects with `TIERING_PREFIX_TAKEN`, also if
 * `owner` was deleted.
 */
export async function requireOwnership(context: TierContext): Promise<void> {
  const found = await readMarker(context);
  if (found === undefined)
    throw taken(`the marker object "${MARKER}", which names the owning store, was deleted`);
  await requireOwnClaim(context, found);
}

/** Removes the marker if it has this store's claim. Rejects with `TIERING_PREFIX_TAKEN` otherwise. */
export async function releasePrefix(context: TierContext): Promise<void> {
  if ((await ownClaims(context)).length === 0) return;
  await requireOwnership(context);
  await context.objects.remove(MARKER);
}

/** This store's latest claim with the name of `found`. */
async function requireOwnClaim(context: TierContext, found: PrefixClaim): Promise<PrefixClaim> {
  const own = (await ownClaims(context)).find(({ name }) => name === found.name);
  if (own === undefined)
    throw taken('another store owns the prefix, possibly the one that this store was restored from');
  const isSame = found.generation === own.generation && found.nonce === own.nonce;
  if (isSame || found.generation < own.generation) return own;
  throw taken('another copy of this store has used the prefix more recently');
}

/**
 * The claims that this store has made itself. A name ends with the store's hash of it, which differs in a
 * store that was restored from a backup.
 */
async function ownClaims({ backend, records }: TierContext): Promise<PrefixClaim[]> {
  return (await records.claims()).filter(({ name }) => {
    const [id = ''] = name.split(' ');
    return name === `${id} ${backend.identityOf(id)}`;
  });
}

function newClaim({ backend }: TierContext): PrefixClaim {
  const id = randomUUID();
  return nextClaim(`${id} ${backend.identityOf(id)}`, 0);
}

/** The nonce distinguishes two copies that advance at the same time. */
function nextClaim(name: string, generation: number): PrefixClaim {
  return { name, generation: generation + 1, nonce: randomBytes(8).toString('hex') };
}

/** Stores a claim, and returns its marker. */
async function record(context: TierContext, claim: PrefixClaim): Promise<Uint8Array> {
  const others = (await ownClaims(context)).filter(({ name }) => name !== claim.name);
  await context.records.setClaims([claim, ...others].slice(0, CLAIMS_KEPT));
  context.onStep('before the claim is uploaded');
  return utf8(`${claim.name} ${claim.generation} ${claim.nonce}`);
}

export async function readMarker({ objects }: TierContext): Promise<PrefixClaim | undefined> {
  try {
    const bytes = firstForm(await objects.read(MARKER, 0, MARKER_BYTES_MAX), 'the owner of a prefix');
    const [id, hash, generation = '0', nonce = ''] = new TextDecoder().decode(bytes).split(' ');
    return { name: `${id} ${hash}`, generation: Number(generation), nonce };
  } catch (error) {
    if (errorCode(error) === 'TIERING_OBJECT_MISSING') return undefined;
    throw error;
  }
}

function taken(reason: string): Error {
  const advice = 'if no other store needs these objects, run `htkvctl tier take-over`';
  return tieringFailure(
    'TIERING_PREFIX_TAKEN',
    `this store cannot write to its prefix in the bucket, because ${reason}; ${advice}`,
  );
}
