/**
 * The state that Redis commands produce: the keys that hold a string, with their expiry times. Lists, sets,
 * hashes and other kinds of values are only counted, because a store cannot represent them.
 */
import { Buffer } from 'node:buffer';

import { KEY_BYTES_MAX } from '@htkv/store';

import { tooLarge, type HeapLimits } from '../base/heap-limits.ts';
import type { ImportNotes } from '../base/import-notes.ts';
import { EntryFault } from '../base/entry-fault.ts';
import { checkedEntry, type TransferEntry } from '../base/transfer-entry.ts';

interface Text {
  readonly value: Buffer;
  readonly expiresAt?: number | undefined;
}

type Words = readonly Buffer[];

/** Other kinds of values, by the commands that change them. */
const KINDS: readonly (readonly [kind: string, commands: RegExp])[] = [
  ['a hash', /^H(?!ELLO)/],
  ['a list', /^(?:[LR](?:PUSH|POP|SET|REM|TRIM|INSERT|MOVE)|BL|BR|RPOPLPUSH)/],
  ['a set', /^S(?:ADD|REM|POP|MOVE|UNIONSTORE|INTERSTORE|DIFFSTORE)/],
  ['a sorted set', /^(?:Z|GEO)/],
  ['a stream', /^X/],
  ['a module type', /\./],
];
const WITHOUT_EFFECT =
  /^(?:MULTI|EXEC|PING|AUTH|HELLO|CLIENT|CONFIG|INFO|GET|TTL|PTTL|EXISTS|KEYS|SCAN|PUBLISH|QUIT)$/;

/** What an expiry time is measured in, by the option of `SET` or the command. */
const EXPIRY_UNITS: Readonly<Record<string, (count: number, now: number) => number>> = {
  EX: (seconds, now) => now + seconds * 1000,
  PX: (milliseconds, now) => now + milliseconds,
  EXAT: (seconds) => seconds * 1000,
  PXAT: (milliseconds) => milliseconds,
};
const EXPIRE: Readonly<Record<string, string>> = {
  EXPIRE: 'EX',
  PEXPIRE: 'PX',
  EXPIREAT: 'EXAT',
  PEXPIREAT: 'PXAT',
};

export class RedisTexts {
  readonly #notes: ImportNotes;
  readonly #limits: HeapLimits;
  readonly #now = Date.now();
  /** The strings by key; a key has one character for each byte. */
  readonly #texts = new Map<string, Text>();
  readonly #others = new Map<string, string>();
  /** A connection starts in database 0. */
  #database = '0';
  /** The length of all keys in both maps. */
  #keyBytes = 0;

  constructor(notes: ImportNotes, limits: HeapLimits) {
    this.#limits = limits;
    this.#notes = notes;
  }

  /** Runs a command, of which `words[0]` is the name. Throws {@link EntryFault} for one that is not known. */
  run(words: Words): void {
    const [first, ...values] = words;
    if (first === undefined) return;
    const name = first.toString('latin1').toUpperCase();
    if (WITHOUT_EFFECT.test(name)) return;
    if (name === 'SELECT') this.#select(textOf(values[0]));
    else if (name in EXPIRE) this.#expire(EXPIRE[name]!, values);
    else if (!this.#change(name, values)) this.#changeOther(name, values);
    if (!this.#limits.fits(this.#keyBytes, this.#texts.size + this.#others.size))
      throw tooLarge('the Redis data', 'import it from a running Redis server with htkvctl');
  }

  *entries(): Generator<TransferEntry, void, undefined> {
    for (const kind of this.#others.values())
      this.#notes.addLoss(
        `keys skipped because the value is ${kind}`,
        `a Redis value is ${kind}, and only strings can be imported`,
      );
    for (const [key, { value, expiresAt }] of this.#texts) {
      yield checkedEntry({ key: Buffer.from(key, 'latin1'), value, expiresAt });
    }
  }

  /** Runs the command if it is one that changes strings or any key, and returns whether it is. */
  #change(name: string, words: Words): boolean {
    const [key, value, third] = words;
    switch (name) {
      case 'SET':
        this.#set(words);
        return true;
      case 'SETNX':
        if (!this.#texts.has(textOf(key))) this.#put(key, value);
        return true;
      case 'GETSET':
        this.#put(key, value);
        return true;
      case 'SETEX':
      case 'PSETEX':
        this.#put(key, third, EXPIRY_UNITS[name === 'SETEX' ? 'EX' : 'PX']!(numberOf(value), this.#now));
        return true;
      case 'MSET':
        for (let index = 0; index < words.length; index += 2) this.#put(words[index], words[index + 1]);
        return true;
      case 'APPEND':
        this.#update(key, (text) => appended(text, value ?? Buffer.alloc(0)));
        return true;
      case 'INCR':
      case 'DECR':
      case 'INCRBY':
      case 'DECRBY': {
        const step = BigInt(name.endsWith('BY') ? numberOf(value) : 1) * (name.startsWith('D') ? -1n : 1n);
        this.#update(key, (text) => Buffer.from(String(integerOf(text) + step)));
        return true;
      }
      case 'PERSIST':
        this.#update(key, (text) => text, true);
        return true;
      case 'DEL':
      case 'UNLINK':
        for (const each of words) this.#remove(textOf(each));
        return true;
      case 'RENAME': {
        const [text, kind] = [this.#texts.get(textOf(key)), this.#others.get(textOf(key))];
        this.#remove(textOf(key));
        if (text !== undefined) this.#put(value, text.value, text.expiresAt);
        else if (kind !== undefined) this.#others.set(this.#vacate(value), kind);
        return true;
      }
      case 'FLUSHALL':
      case 'FLUSHDB':
        this.#texts.clear();
        this.#others.clear();
        this.#keyBytes = 0;
        return true;
      default:
        return false;
    }
  }

  #set([key, value, ...options]: Words): void {
    let expiresAt: number | undefined;
    for (let index = 0; index < options.length; index += 1) {
      const option = textOf(options[index]).toUpperCase();
      const expiry = EXPIRY_UNITS[option];
      if (expiry !== undefined) {
        index += 1;
        expiresAt = expiry(numberOf(options[index]), this.#now);
      } else if (option === 'KEEPTTL') expiresAt = this.#texts.get(textOf(key))?.expiresAt;
      else if (option === 'NX' && this.#texts.has(textOf(key))) return;
      else if (option === 'XX' && !this.#texts.has(textOf(key))) return;
      else if (!['NX', 'XX', 'GET'].includes(option)) {
        throw new EntryFault('unknown option for SET', 'quote values that contain spaces');
      }
    }
    this.#put(key, value, expiresAt);
  }

  #put(key: Buffer | undefined, value: Buffer | undefined, expiresAt?: number): void {
    if (key === undefined || value === undefined)
      throw new EntryFault('the command requires a key and a value');
    const name = this.#texts.has(textOf(key)) ? textOf(key) : this.#vacate(key);
    // A copy: the file is read in chunks that are used again.
    this.#texts.set(name, { value: Buffer.from(value), expiresAt });
  }

  #update(key: Buffer | undefined, change: (text: Buffer) => Buffer, isLasting = false): void {
    const text = this.#texts.get(textOf(key));
    if (text === undefined && isLasting) return;
    this.#put(key, change(text?.value ?? Buffer.alloc(0)), isLasting ? undefined : text?.expiresAt);
  }

  #expire(unit: string, [key, count]: Words): void {
    const text = this.#texts.get(textOf(key));
    if (text !== undefined) this.#put(key, text.value, EXPIRY_UNITS[unit]!(numberOf(count), this.#now));
  }

  #remove(key: string): void {
    if (this.#texts.delete(key) || this.#others.delete(key)) this.#keyBytes -= key.length;
  }

  /** Removes what `key` holds, and returns the name under which the caller adds something else. */
  #vacate(key: Buffer | undefined): string {
    const name = textOf(key);
    if (name.length > KEY_BYTES_MAX)
      throw new EntryFault(`the key exceeds the limit of ${KEY_BYTES_MAX} bytes`);
    this.#remove(name);
    this.#keyBytes += name.length;
    return name;
  }

  #changeOther(name: string, [key]: Words): void {
    const kind = KINDS.find(([, commands]) => commands.test(name))?.[0];
    if (kind === undefined)
      throw new EntryFault(
        'unsupported Redis command',
        'remove it, or import from a running Redis server with htkvctl',
      );
    this.#others.set(this.#vacate(key), kind);
  }

  #select(database: string): void {
    if (this.#database !== database && this.#texts.size + this.#others.size > 0) {
      throw new EntryFault(
        'the file uses more than one Redis database',
        'import each separately, because their keys may collide',
      );
    }
    this.#database = database;
  }
}

function textOf(word: Buffer | undefined): string {
  if (word === undefined) throw new EntryFault('the Redis command is missing an argument');
  return word.toString('latin1');
}

function numberOf(word: Buffer | undefined): number {
  const count = Number(word?.toString('latin1') || Number.NaN);
  if (Number.isSafeInteger(count)) return count;
  throw new EntryFault('the Redis command requires an integer argument');
}

/** Buffers that {@link appended} has allocated with spare capacity, so that many appends take linear time. */
const growing = new WeakSet<ArrayBufferLike>();

function appended(text: Buffer, more: Buffer): Buffer {
  const length = text.length + more.length;
  let whole: Buffer = Buffer.from(text.buffer);
  if (!growing.has(text.buffer) || length > whole.length) {
    whole = Buffer.alloc(2 * length);
    growing.add(whole.buffer);
    text.copy(whole);
  }
  more.copy(whole, text.length);
  return whole.subarray(0, length);
}

/** Redis counts in 64 bits. */
function integerOf(text: Buffer): bigint {
  const written = text.toString('latin1', 0, 21) || '0';
  if (!/^-?\d{1,19}$/.test(written))
    throw new EntryFault('cannot increment or decrement a value that is not an integer');
  return BigInt(written);
}
