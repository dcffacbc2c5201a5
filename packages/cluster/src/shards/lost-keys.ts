/**
 * How nodes agree that the damaged keys of the next record are lost, so that all apply it without them. The log cannot carry
 * this decision: no later record is applied meanwhile, and it may be full. So the nodes vote in their roll call. Pure.
 *
 * A node that has a key intact applies the record and never votes, so a unanimous vote shows that no member has decided it
 * otherwise. The decision is stored in the mark, where a voter that has missed it finds it, also after a restart.
 */
import { createHash } from 'node:crypto';

import type { DamagedKey } from '@htkv/engine/internal';

import type { NodeReport } from '../peers/roll-call.ts';
import type { Loss } from '../replica/system-records.ts';

export function lossOf(index: number, keys: readonly DamagedKey[]): Loss {
  const hash = createHash('sha256');
  for (const { key, system } of keys) hash.update(`${system === true} ${key.length} `).update(key);
  return { index, keys: hash.digest('hex').slice(0, 16) };
}

export function isSameLoss(loss: Loss, other: Loss | undefined): boolean {
  return other?.index === loss.index && other.keys === loss.keys;
}

/**
 * Whether a running node votes for `loss`, or abstains because it is blocked at an earlier record. A node that is blocked at
 * `lastLoss` does not abstain: it has yet to learn of that decision, which the next one replaces.
 */
export function consents({ blockedBy }: NodeReport, loss: Loss, lastLoss: Loss | undefined): boolean {
  if (blockedBy === undefined) return false;
  return isSameLoss(loss, blockedBy) || (blockedBy.index < loss.index && !isSameLoss(blockedBy, lastLoss));
}
