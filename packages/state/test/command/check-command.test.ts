/**
 * Proves that every malformed command is refused with the right kind of error and a message that says what was
 * expected and what was received, without a byte of a key or a value; and that well-formed ones pass.
 */

import { utf8 } from '@htkv/base';
import { describe, expect, test } from 'vitest';

import { checkCommand } from '../../src/command/check-command.ts';
import { checkKey, checkTimestamp, checkValue, checkVersion } from '../../src/command/check-fields.ts';
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '../../src/command/command.ts';

const key = utf8('secret-key');
const value = utf8('secret-value');
const set = { type: 'set', key, value };
const removal = { type: 'delete', key };

/** The error that checking `command` throws, as `name: message`. */
function refusal(command: unknown): string {
  try {
    checkCommand(command);
  } catch (error) {
    return String(error);
  }
  return 'accepted';
}

describe('well-formed commands pass', () => {
  test.each([
    ['a bare set', set],
    ['a bare delete', removal],
    ['an empty key and value', { type: 'set', key: new Uint8Array(0), value: new Uint8Array(0) }],
    ['a Buffer', { type: 'set', key: Buffer.from('k'), value: Buffer.from('v') }],
    [
      'every property of a set',
      { ...set, version: 1, timestamp: 0, expiresAt: 0, ifVersion: 1, ifPresent: true },
    ],
    ['every property of a delete', { ...removal, version: 1, timestamp: 0, ifVersion: 1, ifPresent: true }],
    ['undefined and false for left out', { ...set, version: undefined, ifAbsent: true, ifPresent: false }],
    ['the longest key', { ...set, key: new Uint8Array(KEY_BYTES_MAX) }],
    ['the highest numbers', { ...set, version: Number.MAX_SAFE_INTEGER, expiresAt: Number.MAX_SAFE_INTEGER }],
    ['an empty batch', { type: 'batch', commands: [] }],
    ['a batch in either mode', { type: 'batch', commands: [set, removal, set], atomic: 'allOrNothing' }],
    ['a batch in the default mode', { type: 'batch', commands: [set], atomic: 'perItem' }],
  ])('%s', (_, command) => {
    expect(refusal(command)).toBe('accepted');
  });
});

describe('what is not a command is a TypeError', () => {
  test.each([
    [undefined, 'TypeError: command must be an object, received undefined'],
    [null, 'TypeError: command must be an object, received null'],
    ['set', 'TypeError: command must be an object, received a string'],
    [[set], 'TypeError: command must be an object, received an array'],
    [{}, "TypeError: type must be 'set', 'delete' or 'batch', received undefined"],
    [{ type: 'put', key }, "TypeError: type must be 'set', 'delete' or 'batch', received 'put'"],
    [
      { type: 'x'.repeat(100) },
      `TypeError: type must be 'set', 'delete' or 'batch', received '${'x'.repeat(32)}...'`,
    ],
  ])('%#', (command, message) => {
    expect(refusal(command)).toBe(message);
  });
});

describe('properties that do not belong are a TypeError', () => {
  test.each([
    [
      { ...set, ttl: 5 },
      "TypeError: unknown property 'ttl' in set; valid properties: " +
        'type, key, value, version, timestamp, expiresAt, ifVersion, ifAbsent, ifPresent, system, move',
    ],
    [
      { ...removal, value },
      "TypeError: unknown property 'value' in delete; valid properties: type, key, version, timestamp, ifVersion, ifPresent, system",
    ],
    [
      { type: 'batch', commands: [], key },
      "TypeError: unknown property 'key' in batch; valid properties: type, commands, atomic, conditions, ranges, timestamp",
    ],
  ])('%#', (command, message) => {
    expect(refusal(command)).toBe(message);
  });

  test('also inside a batch, where the message has the index', () => {
    expect(refusal({ type: 'batch', commands: [set, { ...removal, ifAbsent: true }] })).toContain(
      "unknown property 'ifAbsent' in commands[1].delete; valid properties: type, key, version, timestamp, ifVersion, ifPresent, system",
    );
  });
});

describe('keys and values', () => {
  test.each([
    [{ ...set, key: 'text' }, 'TypeError: key must be a Uint8Array, received a string'],
    [{ ...set, key: 42 }, 'TypeError: key must be a Uint8Array, received a number'],
    [{ ...set, key: [1, 2] }, 'TypeError: key must be a Uint8Array, received an array'],
    [{ ...set, key: new Uint16Array(1) }, 'TypeError: key must be a Uint8Array, received an object'],
    [{ ...set, key: new ArrayBuffer(1) }, 'TypeError: key must be a Uint8Array, received an object'],
    [{ type: 'set', key }, 'TypeError: value must be a Uint8Array, received undefined'],
    [{ ...set, value: null }, 'TypeError: value must be a Uint8Array, received null'],
    [{ type: 'delete' }, 'TypeError: key must be a Uint8Array, received undefined'],
    [
      { ...set, key: new Uint8Array(KEY_BYTES_MAX + 1) },
      'RangeError: key must be at most 65535 bytes long, received 65536',
    ],
  ])('%#', (command, message) => {
    expect(refusal(command)).toBe(message);
  });

  test('a value of 256 MiB passes and one byte more does not', () => {
    // Never touched, so the memory is only reserved.
    const room = new Uint8Array(VALUE_BYTES_MAX + 1);
    expect(refusal({ ...set, value: room.subarray(1) })).toBe('accepted');
    expect(refusal({ ...set, value: room })).toBe(
      'RangeError: value must be at most 268435456 bytes long, received 268435457',
    );
  });

  test('a Uint8Array of another realm is accepted', async () => {
    const { runInNewContext } = await import('node:vm');
    const foreign: unknown = runInNewContext('new Uint8Array([1, 2, 3])');
    expect(foreign).not.toBeInstanceOf(Uint8Array);
    expect(refusal({ ...set, key: foreign })).toBe('accepted');
  });
});

describe('numbers', () => {
  test.each([
    [{ ...set, version: 0 }, 'RangeError: version must be a safe integer of at least 1, received 0'],
    [{ ...set, version: -1 }, 'RangeError: version must be a safe integer of at least 1, received -1'],
    [{ ...set, version: 1.5 }, 'RangeError: version must be a safe integer of at least 1, received 1.5'],
    [
      { ...set, version: 2 ** 53 },
      'RangeError: version must be a safe integer of at least 1, received 9007199254740992',
    ],
    [
      { ...set, version: Number.NaN },
      'RangeError: version must be a safe integer of at least 1, received NaN',
    ],
    [{ ...set, version: '1' }, 'TypeError: version must be a number, received a string'],
    [{ ...set, version: 1n }, 'TypeError: version must be a number, received a bigint'],
    [
      { ...removal, timestamp: -1 },
      'RangeError: timestamp must be a safe integer of at least 0, received -1',
    ],
    [{ ...removal, timestamp: null }, 'TypeError: timestamp must be a number, received null'],
    [
      { ...set, expiresAt: Number.POSITIVE_INFINITY },
      'RangeError: expiresAt must be a safe integer of at least 0, received Infinity',
    ],
    [{ ...set, ifVersion: 0 }, 'RangeError: ifVersion must be a safe integer of at least 1, received 0'],
  ])('%#', (command, message) => {
    expect(refusal(command)).toBe(message);
  });
});

describe('conditions', () => {
  test.each([
    [{ ...set, ifAbsent: 1 }, 'TypeError: ifAbsent must be a boolean, received a number'],
    [{ ...removal, ifPresent: 'yes' }, 'TypeError: ifPresent must be a boolean, received a string'],
    [{ ...set, ifAbsent: true, ifPresent: true }, 'TypeError: ifAbsent cannot be used with ifPresent'],
    [{ ...set, ifAbsent: true, ifVersion: 3 }, 'TypeError: ifAbsent cannot be used with ifVersion'],
  ])('%#', (command, message) => {
    expect(refusal(command)).toBe(message);
  });
});

describe('batches', () => {
  test.each([
    [{ type: 'batch' }, 'TypeError: commands must be an array, received undefined'],
    [{ type: 'batch', commands: new Set([set]) }, 'TypeError: commands must be an array, received an object'],
    [
      { type: 'batch', commands: [], atomic: 'all' },
      "TypeError: atomic must be 'perItem' or 'allOrNothing', received 'all'",
    ],
    [
      { type: 'batch', commands: [], atomic: true },
      "TypeError: atomic must be 'perItem' or 'allOrNothing', received a boolean",
    ],
    [
      { type: 'batch', commands: [set, undefined] },
      'TypeError: commands[1] must be an object, received undefined',
    ],
    [
      { type: 'batch', commands: [{ type: 'batch', commands: [] }] },
      "TypeError: commands[0].type must be 'set' or 'delete', received 'batch'",
    ],
    [
      { type: 'batch', commands: [set, set, { ...set, version: 0 }] },
      'RangeError: commands[2].version must be a safe integer of at least 1, received 0',
    ],
    [
      { type: 'batch', commands: [{ ...removal, ifPresent: 0 }] },
      'TypeError: commands[0].ifPresent must be a boolean, received a number',
    ],
  ])('%#', (command, message) => {
    expect(refusal(command)).toBe(message);
  });
});

test('refusals carry a code as well as their kind', () => {
  const refuse = (command: unknown) => (): void => checkCommand(command);
  const wrongKind = refuse({ ...set, key: 'text' });
  const outOfRange = refuse({ ...set, version: 0 });
  expect(wrongKind).toThrow(TypeError);
  expect(wrongKind).toThrow(expect.objectContaining({ code: 'VALIDATION_TYPE' }));
  expect(outOfRange).toThrow(RangeError);
  expect(outOfRange).toThrow(expect.objectContaining({ code: 'VALIDATION_RANGE' }));
});

test('the checks of single fields use the given name in their messages', () => {
  expect(() => checkKey('text', 'prefix')).toThrow('prefix must be a Uint8Array, received a string');
  expect(() => checkValue(undefined)).toThrow('value must be a Uint8Array, received undefined');
  expect(() => checkVersion(0, 'since')).toThrow('since must be a safe integer of at least 1, received 0');
  expect(() => checkTimestamp(-1, 'expiresAt')).toThrow(
    'expiresAt must be a safe integer of at least 0, received -1',
  );
});
