/**
 * Proves what the short tests of the decoders prove, with more inputs and seeds.
 */

import { forSeeds, numberOf } from '@htkv/development/trials';
import { test } from 'vitest';
import { checkAnyBytes, checkChangedEnvelopes, encryptors } from './envelope-properties.ts';
import { checkAnyString, checkChangedHashes, checkPieces } from './hash-string-properties.ts';

test('decoders give a value or a coded error', () =>
  forSeeds('decoders', 100, (text) => {
    const seed = numberOf(text);
    checkAnyString(seed, 500);
    checkPieces(seed, 3000);
    checkChangedHashes(seed, 5000);
    for (const encryptor of encryptors) {
      checkAnyBytes(encryptor, seed, 1000);
      checkChangedEnvelopes(encryptor, seed, 2000);
    }
  }));
