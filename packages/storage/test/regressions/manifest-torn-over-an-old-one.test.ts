/**
 * The header of a manifest ends with its own CRC, so the CRC of the whole file is the same for every header.
 * A write that was torn after the header, in a block that still held a removed manifest, passed as valid and
 * listed segments that were gone.
 */
import { expect, test } from 'vitest';

import { sealHeader } from '../../src/format/file-header.ts';
import { LayoutView } from '../../src/format/layout.ts';
import { decodeManifest, encodeManifest, manifestLayout, SegmentState } from '../../src/format/manifest.ts';

function manifestOf(generation: number, segmentId: number): Uint8Array {
  const empty = { bytes: 128, chain: 1, firstSequence: 1, lastSequence: 0, recordCount: 0, deleteCount: 0 };
  return encodeManifest({
    identity: { storeId: new Uint8Array(16), salt: new Uint8Array(16).fill(generation) },
    generation,
    keyHashSeed: 1,
    alignmentLog2: 4,
    pageLog2: 17,
    clean: false,
    incomplete: false,
    segments: [{ ...empty, segmentId, slot: 0, state: SegmentState.active }],
    nextSegmentId: segmentId + 1,
    nextValueId: 1,
    highestVersion: 0,
    lastSequence: 0,
    clockHighWater: 0,
    checkpointId: 0,
    historyFrom: 1,
    features: 0,
  });
}

test('a new manifest that is torn at any byte over an old one is never valid as a mix of both', () => {
  const [older, newer] = [manifestOf(7, 5), manifestOf(9, 6)];
  const valid = new Set<string>();
  for (let cut = 0; cut <= newer.length; cut += 1) {
    for (const [front, back] of [
      [newer, older],
      [older, newer],
    ] as const) {
      const reading = decodeManifest(new Uint8Array([...front.subarray(0, cut), ...back.subarray(cut)]));
      if (reading.kind === 'damaged') continue;
      const { generation, segments } = reading.manifest;
      valid.add(`generation ${generation} names segment ${segments[0]!.segmentId}`);
    }
  }
  expect([...valid].sort()).toEqual(['generation 7 names segment 5', 'generation 9 names segment 6']);
});

test('a manifest without a checksum of its entries is valid', () => {
  const bytes = manifestOf(7, 5);
  new LayoutView(manifestLayout, bytes).set('entriesChecksum', 0);
  sealHeader(bytes.subarray(0, manifestLayout.totalBytes));
  expect(decodeManifest(bytes)).toMatchObject({ kind: 'ok', manifest: { segments: [{ segmentId: 5 }] } });
});
