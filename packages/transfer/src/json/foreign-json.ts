/**
 * The JSON of etcd, Consul and Cloudflare KV. A file is only taken for one of them if its entries have that system's whole
 * shape: no member that it does not write, and each member of its type. A program's own entries may well have a member
 * `flags` or `expiration`, and many words are valid base64. The exception is an entry that needs Cloudflare's meaning to be
 * stored correctly, which decides whatever else it has.
 */
import { Buffer, isUtf8 } from 'node:buffer';

import { EntryFault } from '../base/entry-fault.ts';
import type { OptionNames } from '../base/import-notes.ts';
import {
  bytesOf,
  checkedEntry,
  isObject,
  valueBytesOf,
  type Members,
  type TransferEntry,
} from '../base/transfer-entry.ts';

export type ForeignForm = 'etcd' | 'consul' | 'cloudflare';

/** Where the entries that decide the form were found. */
export interface Evidence {
  /**
   * Whether the entries are elements of an array. Entries on separate lines have always been in this store's
   * own form.
   */
  readonly isArray: boolean;
  /** Entries with nothing but key and value came first. */
  readonly hasPlainEntries: boolean;
  /** Milliseconds since the epoch. */
  readonly now: number;
}

type Shape = Readonly<Record<string, (member: unknown) => boolean>>;

const isText = (member: unknown): boolean => typeof member === 'string';
/** The HTTP gateway of etcd writes its numbers as text. */
const isCount = (member: unknown): boolean =>
  typeof member === 'string' ? /^\d+$/.test(member) : Number.isInteger(member) && Number(member) >= 0;
const isPositive = (member: unknown): boolean => isCount(member) && Number(member) > 0;
const isBase64 = (member: unknown): boolean =>
  typeof member === 'string' && Buffer.from(member, 'base64').toString('base64') === member;
const orNull = (test: Shape[string]) => (member: unknown) => member === null || test(member);
/** Seconds since 1970, between the years 2001 and 5138. A smaller number is more likely a duration. */
const isUnixTime = (member: unknown): boolean => isCount(member) && /^\d{10,11}$/.test(String(member));

const ETCD_HEADER: Shape = { cluster_id: isCount, member_id: isCount, revision: isCount, raft_term: isCount };
const ETCD_RESPONSE: Shape = {
  header: (header) => isObject(header) && 'revision' in header && fits(header, ETCD_HEADER),
  kvs: Array.isArray,
  count: isCount,
  more: (more) => typeof more === 'boolean',
};
const ETCD: Shape = {
  key: isBase64,
  value: isBase64,
  create_revision: isCount,
  mod_revision: isCount,
  version: isCount,
  lease: (lease) => typeof lease === 'number' || isText(lease),
};
const CONSUL_EXPORT: Shape = {
  key: isText,
  flags: isCount,
  value: orNull(isBase64),
  namespace: isText,
  partition: isText,
};
const CONSUL_RESPONSE: Shape = {
  Key: isText,
  Flags: isCount,
  Value: orNull(isBase64),
  LockIndex: isCount,
  CreateIndex: isCount,
  ModifyIndex: isCount,
  Session: isText,
  Namespace: isText,
  Partition: isText,
};
const CLOUDFLARE: Shape = {
  key: isText,
  value: isText,
  base64: (base64) => typeof base64 === 'boolean',
  expiration: orNull(isUnixTime),
  expiration_ttl: orNull(isPositive),
  metadata: () => true,
};

/** What an entry must have to be read as Cloudflare's once the form is known. */
const CLOUDFLARE_EFFECTS: Shape = {
  base64: orNull((base64) => typeof base64 === 'boolean'),
  expiration: orNull(isPositive),
  expiration_ttl: orNull(isPositive),
};
const OWN_EFFECTS = ['encoding', 'expiresAt', 'expires_at'] as const;

/** Members that the form has and an import drops. */
const LOST: ReadonlySet<string> = new Set(['lease', 'metadata', 'Session']);
/** Members of Consul that an import drops, which loses nothing while they have their default. */
const CONSUL_SETTING = /^(?:flags|namespace|partition)$/i;
const CONSUL_DEFAULTS: ReadonlySet<unknown> = new Set([0, '0', '', 'default']);

/** Whether an entry has a member by which a foreign form could be recognised. */
export function mayBeForeign(members: Members): boolean {
  return hasRevision(members) || hasFlags(members) || hasCloudflareMember(members);
}

/** Whether the entry is Cloudflare's, and would keep an encoded value or lose a future expiry as an ordinary one. */
export function needsCloudflare(members: Members, now: number): boolean {
  const { base64, expiration, expiration_ttl: ttl } = members;
  const hasEffect =
    base64 === true || isCount(ttl) || (isUnixTime(expiration) && Number(expiration) * 1000 > now);
  return hasEffect && hasShapeOf('cloudflare', members);
}

/** Whether an entry has a key, a value, and no member of another store's form. */
export function isOrdinary(members: Members): boolean {
  return 'key' in members && 'value' in members && !mayBeForeign(members);
}

/** The form of a file that begins with `entries`, if they leave no doubt. */
export function foreignFormOf(entries: readonly Members[], evidence: Evidence): ForeignForm | undefined {
  const allAre = (form: ForeignForm): boolean => entries.every((entry) => hasShapeOf(form, entry));
  if (entries.some((entry) => needsCloudflare(entry, evidence.now))) return 'cloudflare';
  if (evidence.isArray && allAre('cloudflare') && entries.every((entry) => fits(entry, CLOUDFLARE)))
    return 'cloudflare';
  if (evidence.hasPlainEntries) return undefined;
  if (allAre('etcd')) return 'etcd';
  return allAre('consul') && isConsul(entries, evidence.isArray) ? 'consul' : undefined;
}

/**
 * For entries that have no form in common: the form that one of them has by itself. An array of such entries
 * may be an edited dump, whose values would be stored undecoded.
 */
export function partialFormOf(entries: readonly Members[], evidence: Evidence): ForeignForm | undefined {
  if (!evidence.isArray) return undefined;
  if (entries.some(({ base64 }) => base64 === true)) return 'cloudflare';
  const alone = { ...evidence, hasPlainEntries: false };
  return entries
    .filter(mayBeForeign)
    .map((entry) => foreignFormOf([entry], alone))
    .find((form) => form !== undefined);
}

export function hasShapeOf(form: ForeignForm, members: Members): boolean {
  if (form === 'cloudflare') return isReadableAsCloudflare(members);
  if (form === 'etcd') return 'key' in members && hasRevision(members) && fits(members, ETCD);
  return hasFlags(members) && fits(members, 'Key' in members ? CONSUL_RESPONSE : CONSUL_EXPORT);
}

/**
 * Whether `members` is the response that `etcdctl get -w json` prints, which has no `kvs` if nothing was
 * found.
 */
export function isEtcdResponse(members: Members): boolean {
  return 'header' in members && fits(members, ETCD_RESPONSE);
}

/** Whether an import of `form` uses the member, or loses nothing without it. */
export function isMemberOf(form: ForeignForm, name: string, member: unknown): boolean {
  if (form === 'consul' && CONSUL_SETTING.test(name)) return CONSUL_DEFAULTS.has(member);
  const shapes = { etcd: [ETCD], consul: [CONSUL_EXPORT, CONSUL_RESPONSE], cloudflare: [CLOUDFLARE] }[form];
  return !LOST.has(name) && shapes.some((shape) => Object.hasOwn(shape, name));
}

/** Converts an entry of a foreign form. Throws {@link EntryFault}. */
export function foreignEntry(
  form: ForeignForm,
  members: Members,
  now: number,
  names: OptionNames,
): TransferEntry {
  if (form === 'cloudflare') return checkedEntry(cloudflareEntry(members, now, names));
  return checkedEntry({
    key: bytesOf(members['key'] ?? members['Key'], form === 'etcd' ? 'base64' : 'utf8', 'key'),
    // An empty value is absent, or null.
    value: valueBytesOf(encodedValue(members), 'base64', names),
  });
}

function fits(members: Members, shape: Shape): boolean {
  return Object.entries(members).every(
    ([name, member]) => Object.hasOwn(shape, name) && shape[name]!(member),
  );
}

function isReadableAsCloudflare(members: Members): boolean {
  if (!('key' in members && 'value' in members) || hasFlags(members) || hasRevision(members)) return false;
  if (OWN_EFFECTS.some((name) => name in members)) return false;
  return Object.entries(CLOUDFLARE_EFFECTS).every(([name, test]) => test(members[name] ?? null));
}

function hasRevision(members: Members): boolean {
  return 'mod_revision' in members || 'create_revision' in members;
}

function hasFlags(members: Members): boolean {
  return 'flags' in members || 'Flags' in members;
}

function hasCloudflareMember(members: Members): boolean {
  return 'expiration' in members || 'expiration_ttl' in members || 'base64' in members;
}

function encodedValue(members: Members): unknown {
  return members['value'] ?? members['Value'] ?? '';
}

/** Key, flags and value are too common to decide alone: Consul's order of them, or the values, must confirm it. */
function isConsul(entries: readonly Members[], isArray: boolean): boolean {
  if (entries.some((entry) => 'LockIndex' in entry || 'ModifyIndex' in entry)) return true;
  const isInOrder = entries.every((entry) => /^key,flags\b/i.test(Object.keys(entry).join()));
  const values = entries.map((entry) => String(encodedValue(entry)));
  const isEncoded =
    values.some((value) => value.endsWith('=')) ||
    values.every((value) => isUtf8(Buffer.from(value, 'base64')));
  return isArray ? isInOrder || isEncoded : isInOrder && isEncoded;
}

function cloudflareEntry(members: Members, now: number, names: OptionNames): TransferEntry {
  const { key, value, base64, expiration, expiration_ttl: ttl } = members;
  const durationMs = millisecondsOf(ttl, 'expiration_ttl');
  return {
    key: bytesOf(key, 'utf8', 'key'),
    value: valueBytesOf(value, base64 === true ? 'base64' : 'utf8', names),
    // The duration wins if there are both, as at Cloudflare.
    expiresAt: durationMs === undefined ? millisecondsOf(expiration, 'expiration') : now + durationMs,
  };
}

function millisecondsOf(seconds: unknown, name: string): number | undefined {
  if (seconds === undefined || seconds === null) return undefined;
  const milliseconds = isCount(seconds) ? Number(seconds) * 1000 : 0;
  if (Number.isSafeInteger(milliseconds) && milliseconds > 0) return milliseconds;
  throw new EntryFault(`${name} must be a positive integer number of seconds`);
}
