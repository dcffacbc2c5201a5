/** The fault model of damage: what a disk, a file system or a careless copy does to one file of a store. */
import { hash } from 'node:crypto';

/** The files of a directory, by name. */
export type DirectoryImage = ReadonlyMap<string, Uint8Array>;

export const HARMS = [
  'flipped bit',
  'zeroed block',
  'misplaced block',
  'unreadable block',
  'cut file',
  'missing file',
  'outdated file',
] as const;

export interface Harm {
  readonly kind: (typeof HARMS)[number];
  readonly name: string;
  /** The bytes of the file that it concerns. For an unreadable block, the caller fails the reads that touch them. */
  readonly start: number;
  readonly end: number;
  /** The directory afterwards. */
  readonly files: DirectoryImage;
}

export interface Random {
  below(bound: number): number;
  pick<Item>(items: readonly Item[]): Item;
}

/** For the tests of packages that do not reach the generator of storage. */
export function randomOf(seed: string): Random {
  let count = 0;
  const below = (bound: number): number =>
    hash('sha256', `${seed} ${(count += 1)}`, 'buffer').readUInt32LE() % bound;
  return { below, pick: (items) => items[below(items.length)]! };
}

/** Damages one file, of each kind about as often, but segments more. `earlier` is the same directory at an earlier time. */
export function harmOneFile(random: Random, image: DirectoryImage, earlier: DirectoryImage): Harm {
  const byKind = Map.groupBy(image.keys(), kindOf);
  const names = random.pick([
    ...byKind.values(),
    ...[1, 2, 3, 4, 5].flatMap(() => (byKind.has('segment') ? [byKind.get('segment')!] : [])),
  ]);
  const name = random.pick([random.pick(names), random.pick(names), names.at(-1)!]);
  const kind = random.pick([...HARMS, 'flipped bit', 'flipped bit', 'zeroed block'] as const);
  const bytes = Uint8Array.from(image.get(name)!);
  const files = new Map(image).set(name, bytes);
  const anywhere = (): number => random.below(Math.max(1, bytes.length));
  // Headers, trailers and footers are small, and matter most.
  const at = random.pick([
    anywhere(),
    anywhere(),
    anywhere(),
    anywhere() % 256,
    Math.max(0, bytes.length - 1 - random.below(256)),
  ]);
  const blockBytes = random.pick([512, 4096]);
  let start = at - (at % blockBytes);
  let end = Math.min(bytes.length, start + blockBytes);
  if (kind === 'flipped bit') {
    [start, end] = [at, at + 1];
    bytes[at]! ^= 1 << random.below(8);
  } else if (kind === 'zeroed block') bytes.fill(0, start, end);
  else if (kind === 'misplaced block') {
    const from = anywhere() & -blockBytes;
    bytes.copyWithin(start, from, from + blockBytes);
  } else if (kind === 'cut file') {
    [start, end] = [random.pick([at, start]), bytes.length];
    files.set(name, bytes.slice(0, start));
  } else if (kind !== 'unreadable block') {
    [start, end] = [0, bytes.length];
    files.delete(name);
    // Manifests and checkpoints have a new name each time.
    const older = earlier.has(name)
      ? name
      : [...earlier.keys()].findLast((each) => kindOf(each) === kindOf(name));
    if (kind === 'outdated file' && older !== undefined)
      files.set(image.has(older) ? name : random.pick([name, older]), earlier.get(older)!);
  }
  return { kind, name, start, end, files };
}

/** Such as `segment` or `manifest`. */
export function kindOf(name: string): string {
  return name.replace(/-\d+$/, '');
}
