/** The entries of many keys, as the server reads them. The keys are given in base64. */
import { CodedError, errorCode, type Entry } from '@htkv/store';

import { foreign } from '../connection/client-failure.ts';
import type { AnswerCheck } from '../connection/connection.ts';
import { entryOf, isEntry, type JsonEntry } from '../wire/wire.ts';
import type { Requests } from './served-range.ts';

/** Entries of one request. */
const KEYS_AT_ONCE = 1000;

type Found = (Entry | undefined)[];

/** Takes as many requests as are needed. */
export async function servedEntries(requests: Requests, keys: readonly string[]): Promise<Found> {
  const found: Found = [];
  for (let count = KEYS_AT_ONCE; found.length < keys.length;) {
    const part = keys.slice(found.length, found.length + count);
    const entries = await entriesAtOnce(requests, part);
    if (entries === undefined) count = Math.ceil(part.length / 2);
    else found.push(...entries);
  }
  return found;
}

/** Undefined if they are too many or too large for one request. */
export async function entriesAtOnce(requests: Requests, keys: readonly string[]): Promise<Found | undefined> {
  if (keys.length === 0) return [];
  if (keys.length > KEYS_AT_ONCE) return undefined;
  const isAnswer: AnswerCheck = ({ entries }) =>
    Array.isArray(entries) &&
    entries.length === keys.length &&
    entries.every((entry, index) => entry === null || (isEntry(entry, true) && entry.key === keys[index]));
  try {
    const reply = await requests.ask('read', isAnswer, { keys, encoding: 'base64' });
    const { entries } = reply as { readonly entries: readonly (JsonEntry | null)[] };
    return entries.map((entry) => (entry === null ? undefined : entryOf(entry)));
  } catch (error) {
    // This route reports an absent key as `null`.
    if (error instanceof CodedError && error.code === 'KEY_NOT_FOUND') throw foreign({ status: 404 });
    if (errorCode(error) !== 'SERVER_BODY_TOO_LARGE' || keys.length === 1) throw error;
    return undefined;
  }
}
