/**
 * An object that names the store to which a prefix of a bucket belongs. A second store with the same prefix would remove
 * objects that the first one needs, so it is refused; so is a store that was filled from a backup of the first one, and only
 * reads there.
 */
import { randomUUID } from 'node:crypto';
import { firstForm, errorCode } from '@htkv/state';

import { tieringFailure } from './failure.ts';
import { enginesOf } from './holders.ts';
import type { TierParts } from './tier-parts.ts';

const MARKER = 'owner';
const NAME_BYTES_MAX = 100;

/** Rejects with `TIERING_PREFIX_TAKEN` if another store is the owner, and with what reading and writing reject with. */
export async function claimPrefix(parts: TierParts): Promise<void> {
  const { objects, settings, within } = parts;
  const name = await nameOf(parts);
  const signal = within(settings.readTimeoutMs);
  const found = await ownerOf(parts, signal);
  if (found === undefined) await objects.put(MARKER, new TextEncoder().encode(name), signal);
  else if (found !== name) {
    throw tieringFailure(
      'TIERING_PREFIX_TAKEN',
      `the prefix in the bucket belongs to another store: choose another one, or remove its object ${MARKER} if that store is gone`,
    );
  }
}

/** Removes the marker if it names this store. Rejects with what reading and removing reject with. */
export async function releasePrefix(parts: TierParts): Promise<void> {
  const { objects, records, settings, within } = parts;
  if ((await records.owner()) === undefined) return;
  const signal = within(settings.readTimeoutMs);
  if ((await ownerOf(parts, signal)) === (await nameOf(parts))) await objects.remove(MARKER, signal);
}

/** Ends with a hash that another store has for it, so that a store which was filled from this one gets another name. */
async function nameOf({ store, records }: TierParts): Promise<string> {
  const engine = enginesOf(store)[0]!;
  const known = await records.owner();
  const [id = ''] = known?.split(' ') ?? [];
  if (known !== undefined && known === `${id} ${engine.hashOf(id)}`) return known;
  const newId = randomUUID();
  const name = `${newId} ${engine.hashOf(newId)}`;
  await records.setOwner(name);
  return name;
}

async function ownerOf({ objects }: TierParts, signal: AbortSignal): Promise<string | undefined> {
  try {
    const name = await objects.read(MARKER, 0, NAME_BYTES_MAX, signal);
    return new TextDecoder().decode(firstForm(name, 'the owner of a prefix'));
  } catch (error) {
    if (errorCode(error) === 'TIERING_OBJECT_MISSING') return undefined;
    throw error;
  }
}
