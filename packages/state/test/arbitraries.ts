/**
 * Random commands for property tests. Keys, versions and times come from few values, so that commands
 * collide; lengths and numbers also go to their limits where only the codec looks at them.
 */

import { toHex } from '@htkv/base/internal';
import * as fc from 'fast-check';

import type {
  BatchCommand,
  Command,
  DeleteCommand,
  KeyBounds,
  SetCommand,
  SingleCommand,
  StampedBatch,
  StampedCommand,
  StampedSingle,
} from '../src/command/command.ts';
import { naiveDigest } from './naive-state.ts';

/** One seed for every property, so that a failing run is the same run again. fast-check prints it with the path. */
export const SEED = 20_261_120;

const key = fc.constantFrom('', 'a', 'b', 'ab', 'zz').map((text) => new TextEncoder().encode(text));
const version = fc.integer({ min: 1, max: 12 });
const timestamp = fc.integer({ min: 0, max: 20 });
const value = fc.uint8Array({ maxLength: 3 });
const atomic = fc.constantFrom('perItem' as const, 'allOrNothing' as const);

/** No condition, or one that is well formed. */
const setConditions = fc.oneof(
  { weight: 3, arbitrary: fc.constant({}) },
  fc.record({ ifVersion: version }),
  fc.record({ ifVersion: version, ifPresent: fc.boolean() }),
  fc.record({ ifAbsent: fc.boolean() }),
  fc.record({ ifPresent: fc.boolean() }),
);
const deleteConditions = fc.oneof(
  { weight: 3, arbitrary: fc.constant({}) },
  fc.record({ ifVersion: version }),
  fc.record({ ifPresent: fc.boolean() }),
);
const expiry = fc.oneof(fc.constant({}), fc.record({ expiresAt: timestamp }));
/** Which of the two key spaces a key is in. */
const space: fc.Arbitrary<{ system?: true }> = fc.oneof(
  { weight: 3, arbitrary: fc.constant({}) },
  { weight: 1, arbitrary: fc.record({ system: fc.constant(true as const) }) },
);

const stampedSingle: fc.Arbitrary<StampedSingle> = fc.oneof(
  {
    weight: 2,
    arbitrary: fc
      .tuple(fc.record({ key, value, version, timestamp }), expiry, setConditions, space)
      .map((parts) => Object.assign({ type: 'set' as const }, ...parts) as StampedSingle),
  },
  {
    weight: 1,
    arbitrary: fc
      .tuple(fc.record({ key, version, timestamp }), deleteConditions, space)
      .map((parts) => Object.assign({ type: 'delete' as const }, ...parts) as StampedSingle),
  },
);

/** At most one bound of each side. */
function bounds(keys: fc.Arbitrary<Uint8Array>): fc.Arbitrary<KeyBounds> {
  const lower = fc.oneof(fc.constant({}), fc.record({ gt: keys }), fc.record({ gte: keys }));
  const upper = fc.oneof(fc.constant({}), fc.record({ lt: keys }), fc.record({ lte: keys }));
  return fc.tuple(lower, upper).map(([low, high]) => Object.assign({}, low, high));
}

/** Digests of ranges that hold nothing, or one key: what random states of few keys often hold. */
const likelyDigest = fc.oneof(
  fc.constant(naiveDigest([], {})),
  fc
    .tuple(key, version)
    .map(([only, itsVersion]) => naiveDigest([{ key: toHex(only), version: itsVersion }], {})),
);

const conditionalBatch: fc.Arbitrary<StampedBatch> = fc
  .record({
    type: fc.constant('batch' as const),
    commands: fc.array(stampedSingle, { maxLength: 4 }),
    atomic,
    timestamp,
    conditions: fc.array(
      fc
        .tuple(fc.oneof(fc.record({ key }), fc.record({ key, version })), space)
        .map(([condition, itsSpace]) => Object.assign(condition, itsSpace)),
      { maxLength: 2 },
    ),
    ranges: fc.array(
      fc
        .tuple(bounds(key), likelyDigest, space)
        .map(([range, digest, itsSpace]) => Object.assign(range, { digest }, itsSpace)),
      { maxLength: 1 },
    ),
  })
  .filter(({ conditions, ranges }) => conditions.length + ranges.length > 0);

const stampedBatch: fc.Arbitrary<StampedBatch> = fc.oneof(
  { weight: 2, arbitrary: conditionalBatch },
  fc.record({ type: fc.constant('batch' as const), commands: fc.array(stampedSingle, { maxLength: 6 }) }),
  fc.record({
    type: fc.constant('batch' as const),
    commands: fc.array(stampedSingle, { maxLength: 6 }),
    atomic,
  }),
);

/** Commands that are ready for the machine. */
export const stampedCommand: fc.Arbitrary<StampedCommand> = fc.oneof(
  { weight: 2, arbitrary: stampedSingle },
  { weight: 1, arbitrary: stampedBatch },
);

const move = fc.constantFrom('outside' as const, 'inside' as const);

const stampedMove: fc.Arbitrary<StampedSingle> = fc
  .record({ key, value, version, timestamp, move })
  .map((fields) => Object.assign({ type: 'set' as const }, fields, { ifVersion: fields.version }));

/** Stamped commands, including moves that offload values and make them local again. */
export const commandOrMove: fc.Arbitrary<StampedCommand> = fc.oneof(
  { weight: 3, arbitrary: stampedCommand },
  { weight: 1, arbitrary: stampedMove },
  {
    weight: 1,
    arbitrary: fc.record({
      type: fc.constant('batch' as const),
      commands: fc.array(fc.oneof(stampedSingle, stampedMove), { maxLength: 6 }),
      atomic,
    }),
  },
);

/** Sets and deletes without conditions, no two with the same version. */
export const unconditionalWrites: fc.Arbitrary<StampedSingle[]> = fc
  .array(fc.tuple(key, fc.option(value, { nil: undefined }), timestamp), { maxLength: 12 })
  .map((writes) =>
    writes.map(([target, content, time], index) => {
      const stamp = { key: target, version: index + 1, timestamp: time };
      return content === undefined ? { type: 'delete', ...stamp } : { type: 'set', ...stamp, value: content };
    }),
  );

const anyInteger = fc.maxSafeNat();
const anyVersion = fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER });
const anyBytes = fc.uint8Array({ maxLength: 40 });

const anySet: fc.Arbitrary<SetCommand> = fc
  .tuple(
    fc.record(
      {
        key: anyBytes,
        value: anyBytes,
        version: anyVersion,
        timestamp: anyInteger,
        expiresAt: anyInteger,
        system: fc.constant(true as const),
      },
      { requiredKeys: ['key', 'value'] },
    ),
    fc.oneof(
      fc.record({ ifVersion: anyVersion, ifPresent: fc.constant(true) }, { requiredKeys: [] }),
      fc.record({ ifAbsent: fc.constant(true) }),
    ),
  )
  .map(([fields, conditions]) => Object.assign({ type: 'set' as const }, fields, conditions));

const anyMove: fc.Arbitrary<SetCommand> = fc
  .record(
    { key: anyBytes, value: anyBytes, timestamp: anyInteger, ifVersion: anyVersion, move },
    { requiredKeys: ['key', 'value', 'ifVersion', 'move'] },
  )
  .map((fields) => Object.assign({ type: 'set' as const }, fields));

const anyDelete: fc.Arbitrary<DeleteCommand> = fc
  .record(
    {
      key: anyBytes,
      version: anyVersion,
      timestamp: anyInteger,
      ifVersion: anyVersion,
      ifPresent: fc.constant(true),
      system: fc.constant(true as const),
    },
    { requiredKeys: ['key'] },
  )
  .map((fields) => Object.assign({ type: 'delete' as const }, fields));

const anySingle: fc.Arbitrary<SingleCommand> = fc.oneof(anySet, anyMove, anyDelete);

const anyKeyCondition = fc
  .record(
    { key: anyBytes, version: anyVersion, system: fc.constant(true as const) },
    { requiredKeys: ['key'] },
  )
  .map((fields) => Object.assign({}, fields));
const anyDigest = fc.uint8Array({ minLength: 8, maxLength: 8 }).map(toHex);
const anyRangeCondition = fc
  .tuple(bounds(anyBytes), anyDigest, space)
  .map(([range, digest, itsSpace]) => Object.assign(range, { digest }, itsSpace));

/** The conditions of a batch: none, or some with or without a timestamp. */
const anyConditions = fc.oneof(
  fc.constant({}),
  fc.record(
    { conditions: fc.array(anyKeyCondition, { minLength: 1, maxLength: 3 }), timestamp: anyInteger },
    { requiredKeys: ['conditions'] },
  ),
  fc.record(
    {
      ranges: fc.array(anyRangeCondition, { minLength: 1, maxLength: 3 }),
      conditions: fc.array(anyKeyCondition, { minLength: 1, maxLength: 2 }),
      timestamp: anyInteger,
    },
    { requiredKeys: ['ranges'] },
  ),
);

const anyBatch: fc.Arbitrary<BatchCommand> = fc
  .tuple(
    fc.array(anySingle, { maxLength: 6 }),
    fc.oneof(fc.constant({}), fc.constant({ atomic: 'allOrNothing' as const })),
    anyConditions,
  )
  .map(([commands, mode, conditions]) =>
    Object.assign({ type: 'batch' as const, commands }, mode, conditions),
  );

/**
 * Well-formed commands of every shape, as the decoder returns them: without properties that equal their
 * default.
 */
export const plainCommand: fc.Arbitrary<Command> = fc.oneof(anySet, anyMove, anyDelete, anyBatch);
