/** What the program of a life writes: lasting data, a queue, sessions, hot keys, system keys and large values. */
import { AT_MEMORY } from '@htkv/development/durability';
import type { SingleInput } from '@htkv/engine';
import { errorCode } from '@htkv/state';

import { continuations } from '../simulated-machine.ts';
import { noteWrite } from './bounds.ts';
import type { Change, Stored, Write } from './ledger.ts';
import { SYSTEM, type Life } from './life.ts';

const LASTING_MAX = 400;
const TTLS_MS = [50, 5000, 600_000, 86_400_000];

/** A key that was never used; keys of the kind `job` ascend. */
export function newKey(life: Life, kind: string): string {
  const { random, profile } = life;
  const order = kind === 'job' ? '' : `${random.below(1000)}.`;
  return `${kind}:${order}${String(life.next()).padStart(6, '0')}`.padEnd(
    random.below(profile.keyBytes + 1),
    'k',
  );
}

/** What values are filled with. Parts of the second one look like the header of a set to a reader with a stale address. */
const FILLERS = ['.', '\u0001'.padEnd(33, '\0')];

export function newEntry(
  life: Life,
  ttl = Infinity,
  bytes = life.random.below(life.profile.valueBytes),
): Stored {
  const count = life.next();
  return {
    value: `${count}`.padEnd(bytes, FILLERS[count % FILLERS.length]),
    expiresAt: life.machine.now + ttl,
  };
}

function some(life: Life, make: () => Change): Change[] {
  const { random, profile } = life;
  return Array.from({ length: random.chance(0.4) ? 1 : random.between(2, profile.batchMax) }, make);
}

/** Makes one atomic write, by a call and at a level that the seed chooses. Returns the code if it is refused at once. */
export async function write(life: Life, changes: readonly Change[]): Promise<string | undefined> {
  const { engine, random, ledger } = life;
  if (changes.length === 0) return undefined;
  const commands = changes.map(commandOf);
  const made = ledger.add(changes);
  noteWrite(life, changes, made.undo);
  const store = changes[0]![0].startsWith(SYSTEM) ? engine.system('simulated') : undefined;
  const durability = random.pick(['memory', 'memory', 'memory', 'os', 'disk', 'disk'] as const);
  const [first] = commands as [SingleInput];
  try {
    if (store === undefined && (durability === 'memory' || random.chance(0.3))) {
      if (commands.length > 1) engine.submitBatchSync(commands, { durability });
      else if (first.type === 'delete') engine.deleteSync(first.key, { durability });
      else if (first.expiresAt === undefined && durability === 'memory')
        engine.putSync(first.key, first.value, AT_MEMORY);
      else engine.submitSync(first, { durability });
      if (durability === 'memory') life.unawaited.push(made);
      else ledger.acknowledge(made.id, durability);
      return undefined;
    }
    const level = durability === 'os' ? 'os' : 'disk';
    const target = store ?? engine;
    const call =
      commands.length > 1
        ? target.submitBatch(commands, { durability: level })
        : target.submit(first, { durability: level });
    // A refusal rejects before the event loop of the machine has a turn.
    await Promise.race([call, continuations()]);
    life.track(call, level, made);
    return undefined;
  } catch (error) {
    return refused(life, made, error);
  }
}

/** Writes lasting data until all segments are used. */
export async function fillSegments(life: Life): Promise<void> {
  while (!life.hasCrashed) {
    const code = await write(life, [[`hoard:${life.next()}`, newEntry(life, Infinity, 3000)]]);
    if (code === 'STORAGE_FULL') return life.count('stores with all segments');
  }
}

function refused(life: Life, made: Write, error: unknown): string | undefined {
  life.expectRefusal(error);
  const code = errorCode(error);
  if (life.hasCrashed) return code;
  if (code === 'ENGINE_COMMIT_UNKNOWN') life.rewind();
  else life.ledger.refuse(made);
  // A full index takes every write that adds no key, and a full log every delete.
  const needsNoSpace = ([key, entry]: Change): boolean =>
    life.ledger.get(key) !== undefined && (entry === undefined || !life.profile.fillsSegments);
  if (code === 'STORAGE_FULL' && made.changes.every(needsNoSpace)) {
    throw new Error('expected a full store to take the writes that lead out of that', { cause: error });
  }
  return code;
}

function commandOf([key, entry]: Change): SingleInput {
  if (entry === undefined) return { type: 'delete', key };
  const { value, expiresAt } = entry;
  return { type: 'set', key, value, expiresAt: expiresAt === Infinity ? undefined : expiresAt };
}

/** Deletes all keys with a prefix, in their order and not atomically. */
export function clear(life: Life, prefix: string): void {
  const keys = life.ledger.keys(prefix);
  const deletes = keys.map((key) => life.ledger.add([[key, undefined]]));
  noteWrite(
    life,
    deletes.flatMap(({ changes }) => changes),
    deletes.flatMap(({ undo }) => undo),
  );
  try {
    if (!life.engine.supports.ranges) for (const key of keys) life.engine.deleteSync(key, AT_MEMORY);
    else life.engine.clearSync({ prefix }, AT_MEMORY);
  } catch (error) {
    if (errorCode(error) === 'STORAGE_FULL') throw error;
    life.expectRefusal(error);
    if (!life.hasCrashed) life.rewind();
  }
}

export const writeSteps: Readonly<Record<string, (life: Life) => Promise<unknown>>> = {
  'add lasting data': (life) => {
    const isEnough = life.ledger.keys('account').length > LASTING_MAX;
    return write(life, isEnough ? [] : some(life, () => [newKey(life, 'account'), newEntry(life)]));
  },
  'add jobs': (life) =>
    write(
      life,
      some(life, () => [newKey(life, 'job'), newEntry(life)]),
    ),
  'finish jobs': (life) => {
    const done = life.ledger.keys('job').slice(0, life.random.between(1, 2 * life.profile.batchMax));
    return write(
      life,
      done.map((key) => [key, undefined]),
    );
  },
  'add sessions': (life) => {
    const ttl = life.random.pick(TTLS_MS);
    return write(
      life,
      some(life, () => [newKey(life, 'session'), newEntry(life, ttl)]),
    );
  },
  'change hot keys': (life) => {
    const { random } = life;
    const entry = (): Stored | undefined =>
      random.chance(0.3) ? undefined : newEntry(life, random.chance(0.2) ? random.pick(TTLS_MS) : Infinity);
    return write(
      life,
      some(life, () => [`hot:${random.below(30)}`, entry()]),
    );
  },
  'change any keys': (life) => {
    const { random } = life;
    const keys = life.ledger.keys().filter((key) => !key.startsWith(SYSTEM));
    if (keys.length === 0) return Promise.resolve();
    return write(
      life,
      some(life, () => [random.pick(keys), random.chance(0.5) ? undefined : newEntry(life)]),
    );
  },
  'change system keys': (life) => {
    const { random } = life;
    const entry = (): Stored | undefined =>
      random.chance(0.2) ? undefined : newEntry(life, random.pick([...TTLS_MS, Infinity]));
    return write(
      life,
      some(life, () => [`${SYSTEM}${random.below(40)}`, entry()]),
    );
  },
  'write a large value': (life) => {
    // Either side of the length from which a value has a file of its own.
    const entry = newEntry(life, life.random.pick([5000, Infinity]), life.random.pick([30_000, 40_000]));
    return write(life, [[`large:${life.random.below(3)}`, entry]]);
  },
  'clear a prefix': async (life) =>
    clear(life, life.random.pick(['job', 'job', 'session', 'hot', 'account:1', 'hoard:1'])),
};
