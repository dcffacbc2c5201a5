/** Ends a life, and damages copies of its store one at a time; `damage-checks.ts` says what must hold of each. */
import { harmOneFile, kindOf, type DirectoryImage, type Harm } from '@htkv/development/damage';
import { text } from '@htkv/development/text';
import { splitSystemKey } from '@htkv/state/internal';
import { salvageRecords, inspectStore } from '@htkv/storage/internal';
import type { File } from '@htkv/storage';
import { MemoryFileSystem } from '@htkv/storage/testing';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';
import { checkDamaged, type DamagedCopy } from './damage-checks.ts';
import type { Life } from './life.ts';

export const COPIES = 12;
const RECORD_BYTES_MIN = 64;
/** The last group of a killed store, with its one record at any alignment. */
const UNPROVEN_BYTES = 512;
const STORE_FILE = /^(manifest|segment|checkpoint|value)/;

export function imageOf(disk: MemoryFileSystem): DirectoryImage {
  return new Map(disk.list(DIRECTORY).map((name) => [name, disk.bytesOf(`${DIRECTORY}/${name}`)]));
}

export async function damageCopies(life: Life, earlier: DirectoryImage): Promise<void> {
  const { engine, machine, random, ledger, profile } = life;
  const isKilled = random.chance(0.35);
  life.crashIn(Infinity);
  machine.disk.capacity = Infinity;
  const hasEnded = await life.attempt(async () => {
    await machine.runUntil(engine.flush());
    // Nothing proves the last group of a killed store, so it gets a write that changes nothing.
    if (isKilled) engine.submitSync({ type: 'delete', key: 'proof', version: 1 }, { durability: 'disk' });
    else engine.closeSync();
  });
  if (!hasEnded || life.hasCrashed) return life.skip('stores that failed to end');
  const image = imageOf(machine.disk);
  const { segments, clean } = inspectStore(machine.disk, DIRECTORY).manifest!;
  // Closing has given up on a stalled commit thread: as after a kill, but without the write that proves the last group.
  if (!isKilled && !clean && life.mayBePoisoned) return life.skip('stores whose close timed out');
  const entryOf = (name: string): (typeof segments)[number] | undefined =>
    segments.find(({ segmentId }) => name === `segment-${String(segmentId).padStart(16, '0')}`);
  const keys = new Set([...ledger.keys(), ...keysInLog(machine.disk)]);
  const model = new Map([...keys].map((key) => [key, ledger.get(key)]));
  const undamaged: Harm = { kind: 'cut file', name: 'nothing', start: 0, end: 0, files: image };

  for (let count = 0; count < COPIES; count += 1) {
    const harm = count === 0 ? undamaged : harmOneFile(random, image, earlier);
    const { kind, name, start, end } = harm;
    const entry = entryOf(name);
    const isOpenEnded = isKilled && entry !== undefined && entry === segments.at(-1);
    // That cannot be told from a torn write: `docs/reference/durability.md` names it as the remaining risk.
    const takesProof = isOpenEnded && end > image.get(name)!.length - UNPROVEN_BYTES;
    if (takesProof && !['flipped bit', 'unreadable block', 'missing file'].includes(kind)) {
      life.skip('harms to the unproven end');
      continue;
    }
    // An empty store may be one manifest, without which the directory has no store.
    const hasOtherFiles = [...image.keys()].some((other) => other !== name && STORE_FILE.test(other));
    if (kind === 'missing file' && !hasOtherFiles) {
      life.skip('removals of the only file');
      continue;
    }
    const isInLog = entry !== undefined && (isOpenEnded || start < entry.bytes);
    const copy: DamagedCopy = {
      model,
      config: profile.config,
      isRebuildable:
        kindOf(name) === 'segment' ? entry !== undefined && !isInLog : !/^(manifest|value)/.test(name),
      isOneBit: kind === 'flipped bit',
      costMax: costOf(harm, isInLog),
      start: () =>
        new SimulatedMachine({
          disk: new HarmedDisk(harm),
          now: machine.now,
          storeLimits: profile.evictsKeys ? profile.storeLimits : undefined,
        }),
      count: (what) => life.count(what),
    };
    life.count(kind);
    life.count('copies checked');
    await checkDamaged(copy).catch((error: unknown) => {
      const what = `${kind} at ${start} to ${end} of ${name}, in a ${isKilled ? 'killed' : 'closed'} store`;
      throw new Error(`${String(error)}; ${what}`, { cause: error });
    });
  }
}

/** The most keys that the harm can cost. */
function costOf({ kind, name, start, end }: Harm, isInLog: boolean): number {
  if (kindOf(name) === 'value') return 1;
  if (!isInLog) return 0;
  return kind === 'flipped bit' ? 1 : 2 + (end - start) / RECORD_BYTES_MIN;
}

/** Deleted and expired keys too, which damage must not bring back. */
function* keysInLog(disk: MemoryFileSystem): Generator<string, void, undefined> {
  for (const { writes } of salvageRecords(disk, DIRECTORY))
    for (const { key, system } of writes) yield text(system === true ? splitSystemKey(key).key : key);
}

class HarmedDisk extends MemoryFileSystem {
  readonly #harm: Harm;

  constructor(harm: Harm) {
    super();
    this.#harm = harm;
    this.makeDirectory(DIRECTORY);
    for (const [name, bytes] of harm.files) {
      const file = this.create(`${DIRECTORY}/${name}`);
      file.write(bytes, 0);
      file.sync();
      file.close();
    }
    this.syncDirectory(DIRECTORY);
  }

  override open(path: string, access: 'read' | 'write'): File {
    const file = super.open(path, access);
    const { kind, name, start, end } = this.#harm;
    if (kind !== 'unreadable block' || path !== `${DIRECTORY}/${name}`) return file;
    const read = file.read.bind(file);
    file.read = (target, offset) => {
      if (offset >= end || offset + target.length <= start) return read(target, offset);
      throw Object.assign(new Error('EIO: i/o error, read'), { code: 'EIO', errno: -5, syscall: 'read' });
    };
    return file;
  }
}
