/** Every writing call of an engine. Each changes the entry of {@link KEY}, whose value is `1` before. */
import { AT_MEMORY } from '@htkv/development/durability';
import { CodedError, type DurabilityOption, type SingleNodeEngine } from '@htkv/engine';
import { localStoreOf } from '@htkv/engine/internal';
import { utf8 } from '@htkv/state';

export const KEY = 'key';
export const VALUE_BEFORE = '1';
export const SOURCE = 'source';

export type WriteCall = (engine: SingleNodeEngine, options: DurabilityOption) => unknown;

const SET = { type: 'set', key: KEY, value: '2' } as const;
const OTHER = { type: 'set', key: 'second', value: '' } as const;
const ENTRIES = [
  [KEY, '2'],
  ['second', ''],
] as const;
const RANGE = { prefix: KEY };
/** It has a file of its own. */
const LARGE = new Uint8Array(40_000);

/** A name begins with that of the method. */
export const WRITE_CALLS: Readonly<Record<string, WriteCall>> = {
  put: (engine, options) => engine.put(KEY, '2', options),
  putSync: (engine, options) => engine.putSync(KEY, '2', options),
  'put of a large value': (engine, options) => engine.put(KEY, LARGE, options),
  'putSync of a large value': (engine, options) => engine.putSync(KEY, LARGE, options),
  delete: (engine, options) => engine.delete(KEY, options),
  deleteSync: (engine, options) => engine.deleteSync(KEY, options),
  putMany: (engine, options) => engine.putMany(ENTRIES, options),
  putManySync: (engine, options) => engine.putManySync(ENTRIES, options),
  submit: (engine, options) => engine.submit(SET, options),
  submitSync: (engine, options) => engine.submitSync(SET, options),
  submitBatch: (engine, options) => engine.submitBatch([SET, OTHER], options),
  submitBatchSync: (engine, options) => engine.submitBatchSync([SET, OTHER], options),
  commit: (engine, options) => engine.commit([SET], options),
  commitSync: (engine, options) => engine.commitSync([SET], options),
  'commit with a follow-up': (engine, options) =>
    engine.commit([SET], options, () => [{ ...OTHER, value: LARGE }]),
  'commitSync with a follow-up': (engine, options) =>
    engine.commitSync([SET], options, () => [{ ...OTHER, value: LARGE }]),
  transaction: (engine, options) => engine.transaction((tx) => tx.put(KEY, `${tx.getString(KEY)}0`), options),
  transactionSync: (engine, options) =>
    engine.transactionSync((tx) => tx.put(KEY, `${tx.getString(KEY)}0`), options),
  increment: (engine, options) => engine.increment(KEY, 1, options),
  incrementSync: (engine, options) => engine.incrementSync(KEY, 1, options),
  update: (engine, options) => engine.update(KEY, () => '2', options),
  updateSync: (engine, options) => engine.updateSync(KEY, () => '2', options),
  consume: (engine, options) => engine.consume(KEY, options),
  consumeSync: (engine, options) => engine.consumeSync(KEY, options),
  consumeFirst: (engine, options) => engine.consumeFirst(RANGE, options),
  consumeFirstSync: (engine, options) => engine.consumeFirstSync(RANGE, options),
  clear: (engine, options) => engine.clear(RANGE, options),
  clearSync: (engine, options) => engine.clearSync(RANGE, options),
  applyEntry: (engine, options) =>
    engine.applyEntry([{ ...SET, version: 1000, timestamp: 1 }], undefined, options),
};

/** Calls that make a write at level `memory`, and then wait for level `disk`. */
export const WAITING_CALLS: Readonly<Record<string, WriteCall>> = {
  flush: (engine) => {
    engine.putSync(KEY, '2', AT_MEMORY);
    return engine.flush();
  },
  durable: (engine) => engine.durable(engine.commitSync([SET], AT_MEMORY).sequence),
  applyCommitsSync: (engine) => {
    const [commit] = engine.applyCommitsSync([{ type: 'batch', commands: [SET] }], { now: 1 });
    return engine.durable(commit!.sequence);
  },
  closeSync: (engine) => {
    engine.putSync(KEY, '2', AT_MEMORY);
    engine.closeSync();
  },
};

/** Calls that change {@link KEY} because they have read {@link SOURCE}, and so must not outlive that key. */
export const DEPENDENT_CALLS: Readonly<Record<string, WriteCall>> = {
  'direct commit': (engine, options) => commitAfterRead(engine, options, false),
  'direct commit with conditions': (engine, options) => commitAfterRead(engine, options, true),
};

/** The write that it reads is not durable yet, so a rollback can come between the read and the commit. */
function commitAfterRead(
  engine: SingleNodeEngine,
  { durability }: DurabilityOption,
  hasConditions: boolean,
): Promise<void> {
  const direct = localStoreOf(engine)!;
  engine.putSync(SOURCE, '', AT_MEMORY);
  const { stamp } = direct;
  const version = engine.getEntry(SOURCE)?.version;
  const reads = hasConditions ? { conditions: [{ key: utf8(SOURCE), version }] } : undefined;
  // A store takes deletes even after a rollback on a full device.
  const commands = [{ type: 'delete', key: utf8(KEY) }] as const;
  const done = version === undefined ? undefined : direct.commit(commands, durability, { stamp, reads });
  if (done === undefined) throw new CodedError('ENGINE_CONFLICT', 'the source was rolled back');
  return done;
}
