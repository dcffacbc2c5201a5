/** Index entries with their documents, as the server reads them in one request. */
import { CodedError, type RangeOptions } from '@htkv/store';
import { checkRange, whenGathered, type LinksAndValue } from '@htkv/store/internal';

import type { AnswerCheck, Connection } from '../connection/connection.ts';
import {
  boundTexts,
  entryOf,
  fromBase64,
  isEntry,
  membersOf,
  toBase64,
  type JsonEntry,
} from '../wire/wire.ts';

interface JsonLink {
  readonly entry: JsonEntry;
  readonly target: JsonEntry | null;
}

interface LinksReply {
  readonly links: readonly JsonLink[];
  readonly entry: JsonEntry | null;
}

export class ServedLinks {
  readonly #connection: Connection;
  /** The reads of a single link that have started together. */
  #lookups: { count: number; readonly gathered: Promise<void> } | undefined;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /**
   * Undefined if the ordinary reads take no more requests, or if the request is refused: a proxy may not know the route, and the
   * ordinary reads have wider limits.
   */
  async read(range: RangeOptions, prefix: Uint8Array, key: Uint8Array): Promise<LinksAndValue | undefined> {
    const { features, url } = this.#connection;
    const body = { ...bodyOf(range, prefix), key: toBase64(key), targetKeys: false };
    if (features.has(url, 'link-key') === false) return undefined;
    // Any number of reads by key share two requests.
    if (range.gte !== undefined && range.gte === range.lte && !(await this.#isOnlyLookup())) return undefined;
    try {
      return await this.#ask(body, range.signal);
    } catch (error) {
      if (!isRefusal(error)) throw error;
      if (error.code !== 'SERVER_BODY_TOO_LARGE') features.suspend(url, 'link-key', false);
      return undefined;
    }
  }

  async #isOnlyLookup(): Promise<boolean> {
    const lookups = (this.#lookups ??= {
      count: 0,
      gathered: new Promise((resolve) => {
        whenGathered(this.#connection.isBusy, () => {
          this.#lookups = undefined;
          resolve();
        });
      }),
    });
    lookups.count += 1;
    await lookups.gathered;
    return lookups.count === 1;
  }

  async #ask(body: object, signal: AbortSignal | undefined): Promise<LinksAndValue> {
    const isAnswer: AnswerCheck = ({ links, entry }) =>
      Array.isArray(links) && links.every(isLink) && (entry === null || isEntry(entry, true));
    const reply = (await this.#connection.ask('read/links', isAnswer, body, signal)) as LinksReply;
    const links = reply.links.map(({ entry, target }) => ({
      key: fromBase64(entry.key),
      entry: entryOf(entry),
      target: target === null ? undefined : entryOf(target),
    }));
    return [links, reply.entry ? fromBase64(reply.entry.value) : undefined];
  }
}

function bodyOf(range: RangeOptions, prefix: Uint8Array): object {
  const { keys, reverse, limit } = checkRange(range);
  return { ...boundTexts(keys), reverse, limit, targetPrefix: toBase64(prefix), encoding: 'base64' };
}

function isRefusal(error: unknown): error is CodedError {
  return error instanceof CodedError && Number(error.details['status']) < 500;
}

function isLink(json: unknown): json is JsonLink {
  const { entry, target } = membersOf(json);
  return isEntry(entry, true) && (target === null || isEntry(target, true));
}
