/**
 * The parameters of Argon2id: their encoding in a hash, and their limits.
 *
 * A stored hash is untrusted input. An attacker who can change one must not be able to make the server fill gigabytes
 * for minutes, so all parameters are bounded before any work.
 */

import { ArgumentRangeError } from '@htkv/base/internal';
import { checkInteger } from '../keys/check-options.ts';
import {
  checkHashRange,
  decodeInteger,
  decodePhc,
  encodePhc,
  malformedHash,
  refusedHash,
} from './phc-string.ts';

export interface Argon2Costs {
  readonly memoryKiB: number;
  readonly passes: number;
  readonly lanes: number;
}

/** A decoded hash. */
export interface Argon2Hash extends Argon2Costs {
  readonly keyId?: string | undefined;
  readonly salt: Uint8Array;
  readonly tag: Uint8Array;
}

/** The default costs of new hashes: 19 MiB, 2 passes, 1 lane. */
export const ARGON2_DEFAULT: Argon2Costs = { memoryKiB: 19_456, passes: 2, lanes: 1 };

/** The minimum memory of new hashes for 1, 2, 3, 4 and more passes: sets that OWASP recommends as equally strong. */
const memoryKiBFloors: readonly number[] = [47_104, 19_456, 12_288, 9_216, 7_168];

/** 1.3, the version of RFC 9106. */
const version = 19;

/** One GiB, unless the `memoryKiBMax` of a hasher says otherwise. */
export const MEMORY_KIB_MAX: number = 2 ** 20;
const passesMax = 64;
const lanesMax = 255;

/** Maximum of memory times passes, in KiB: the most that libsodium recommends, 1 GiB with 4 passes. */
const workMax = 2 ** 22;

const saltBytesRange = [8, 64] as const;
const tagBytesRange = [16, 64] as const;

/** Returns the parameters for new hashes. Throws a `TypeError`, or a `RangeError` outside the limits. */
export function checkArgon2Costs(options: Partial<Argon2Costs>, memoryKiBMax: number): Argon2Costs {
  const passes = checkInteger('passes', options.passes ?? ARGON2_DEFAULT.passes, 1, passesMax);
  const memoryKiB = checkInteger(
    `memoryKiB (when passes is ${passes})`,
    options.memoryKiB ?? ARGON2_DEFAULT.memoryKiB,
    memoryKiBFloors[passes - 1] ?? memoryKiBFloors.at(-1)!,
    memoryKiBMax,
  );
  const lanes = checkInteger('lanes', options.lanes ?? ARGON2_DEFAULT.lanes, 1, lanesMax);
  const work = memoryKiB * passes;
  if (work > workMax) {
    throw new ArgumentRangeError(`memoryKiB * passes must be at most ${workMax}, received ${work}`);
  }
  return { memoryKiB, passes, lanes };
}

/**
 * What a guess costs, to compare hashes: memory times passes. Lanes change the result, but a guess costs the same with
 * any number of them.
 */
export function argon2Work({ memoryKiB, passes }: Argon2Costs): number {
  return memoryKiB * passes;
}

export function encodeArgon2({ memoryKiB, passes, lanes, keyId, salt, tag }: Argon2Hash): string {
  const parameters = new Map([
    ['m', `${memoryKiB}`],
    ['t', `${passes}`],
    ['p', `${lanes}`],
    ...(keyId === undefined ? [] : [['keyid', keyId] as const]),
  ]);
  return encodePhc({ id: 'argon2id', version, parameters, salt, hash: tag });
}

/** Throws `CRYPTO_HASH_MALFORMED` or `CRYPTO_HASH_REFUSED`. */
export function decodeArgon2(text: string, memoryKiBMax: number = MEMORY_KIB_MAX): Argon2Hash {
  const phc = decodePhc(text);
  if (phc.id === 'argon2i' || phc.id === 'argon2d') throw refusedHash('the algorithm', 'argon2id', phc.id);
  if (phc.id !== 'argon2id') throw malformedHash('the name argon2id');
  const names = [...phc.parameters.keys()].join();
  if (names !== 'm,t,p' && names !== 'm,t,p,keyid')
    throw malformedHash('the parameters m, t, p in this order');
  // A hash without a version is of version 1.0, whose flaw version 1.3 fixes.
  if (phc.version !== version) throw refusedHash('version', `${version}`, phc.version ?? 16);
  const memoryKiB = decodeInteger(phc.parameters.get('m'));
  const passes = decodeInteger(phc.parameters.get('t'));
  const lanes = decodeInteger(phc.parameters.get('p'));
  checkHashRange('lanes', lanes, 1, lanesMax);
  checkHashRange('memory in KiB', memoryKiB, 8 * lanes, memoryKiBMax);
  checkHashRange('passes', passes, 1, passesMax);
  checkHashRange('memory times passes', memoryKiB * passes, 1, workMax);
  checkHashRange('salt bytes', phc.salt.byteLength, ...saltBytesRange);
  checkHashRange('tag bytes', phc.hash.byteLength, ...tagBytesRange);
  return { memoryKiB, passes, lanes, keyId: phc.parameters.get('keyid'), salt: phc.salt, tag: phc.hash };
}
