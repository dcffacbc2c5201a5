/**
 * Which store may add and remove objects under a prefix of a bucket. The object `owner` holds its claim, and each job that
 * moves or removes anything first advances the generation of that claim. So a copy of the store's directory falls behind as
 * soon as the original has run a job. A store that was restored from a backup has no claim at all. Both can still read.
 *
 * A claim is durable in the store before it is uploaded, so the bucket never has a later one of this store than the store knows.
 */
import { randomBytes, randomUUID } from 'node:crypto';
import { errorCode, firstForm, utf8 } from '@htkv/state';

import { tieringFailure } from '../base/failure.ts';
import { enginesOf } from '../local/holders.ts';
import type { Claim } from '../local/records.ts';
import { requireObjects } from './location.ts';
import type { TierParts } from './tier-context.ts';

const MARKER = 'owner';
const MARKER_BYTES_MAX = 100;
/** A store that has been pointed at other prefixes still knows its claims on the last few. */
const CLAIMS_KEPT = 4;

/**
 * Makes sure that this store owns the prefix: claims one without an owner, and with `advances` begins a new generation.
 * Rejects with `TIERING_PREFIX_TAKEN`, `TIERING_WRONG_LOCATION`, and with what requests reject with.
 */
export async function claimPrefix(parts: TierParts, advances: boolean): Promise<void> {
  const found = await readMarker(parts);
  const own = found && (await requireOwnClaim(parts, found));
  await requireObjects(parts, own !== undefined);
  if (found === undefined || own === undefined)
    await parts.objects.put(MARKER, await record(parts, newClaim(parts)));
  else if (advances) {
    // A claim whose upload has failed may still arrive, so it is repeated as it is.
    const next = own.generation > found.generation ? own : nextClaim(own.name, own.generation);
    await parts.objects.replace(MARKER, await record(parts, next));
  }
}

/** Makes this store the owner, whichever store is the owner now. Rejects as {@link claimPrefix} does. */
export async function takePrefix(parts: TierParts): Promise<void> {
  await requireObjects(parts, false);
  await parts.objects.replace(MARKER, await record(parts, newClaim(parts)));
}

/** Fresh proof for the removal of an object. Rejects with `TIERING_PREFIX_TAKEN`, also if `owner` was deleted. */
export async function requireOwnership(parts: TierParts): Promise<void> {
  const found = await readMarker(parts);
  if (found === undefined) throw taken(`its object ${MARKER} was deleted`);
  await requireOwnClaim(parts, found);
}

/** Removes the marker if it has this store's claim. Rejects as {@link requireOwnership} does otherwise. */
export async function releasePrefix(parts: TierParts): Promise<void> {
  if ((await ownClaims(parts)).length === 0) return;
  await requireOwnership(parts);
  await parts.objects.remove(MARKER);
}

/** This store's latest claim with the name of `found`. */
async function requireOwnClaim(parts: TierParts, found: Claim): Promise<Claim> {
  const own = (await ownClaims(parts)).find(({ name }) => name === found.name);
  if (own === undefined) throw taken('it belongs to another store, such as the original of this backup');
  const isSame = found.generation === own.generation && found.nonce === own.nonce;
  if (isSame || found.generation < own.generation) return own;
  throw taken('another copy of this store has used it since this one did');
}

/** A name ends with the store's hash of it, which differs in a store that was filled from a backup. */
async function ownClaims({ store, records }: TierParts): Promise<Claim[]> {
  const engine = enginesOf(store)[0]!;
  return (await records.claims()).filter(({ name }) => {
    const [id = ''] = name.split(' ');
    return name === `${id} ${engine.hashOf(id)}`;
  });
}

function newClaim({ store }: TierParts): Claim {
  const id = randomUUID();
  return nextClaim(`${id} ${enginesOf(store)[0]!.hashOf(id)}`, 0);
}

/** The nonce tells two copies apart that advance at the same time. */
function nextClaim(name: string, generation: number): Claim {
  return { name, generation: generation + 1, nonce: randomBytes(8).toString('hex') };
}

/** Stores a claim, and returns its marker. */
async function record(parts: TierParts, claim: Claim): Promise<Uint8Array> {
  const others = (await ownClaims(parts)).filter(({ name }) => name !== claim.name);
  await parts.records.setClaims([claim, ...others].slice(0, CLAIMS_KEPT));
  parts.onStep('before the claim is uploaded');
  return utf8(`${claim.name} ${claim.generation} ${claim.nonce}`);
}

async function readMarker({ objects }: TierParts): Promise<Claim | undefined> {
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
    `this store moves and removes nothing under its prefix in the bucket, since ${reason}; ${advice}`,
  );
}
