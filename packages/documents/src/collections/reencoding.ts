/** One call of a collection's `reencode()`. */
import { CodedError, errorCode } from '@htkv/state';
import { equalBytes, keyText } from '@htkv/state/internal';
import type { BytesLike, Entry } from '@htkv/store';
import { unheld } from '@htkv/store/internal';

import { isMigrationFailure } from '../base/failed-migrations.ts';
import type { LongCall } from '../base/long-call.ts';
import type { DocumentCore } from '../core/document-core.ts';
import { Rewrites } from '../encodings/rewrite.ts';
import type { Declaration } from './declaration.ts';
import type { CollectionCodec } from './keys.ts';
import type { Maintenance } from './maintenance.ts';
import { Round } from './round.ts';

interface ReencodingOptions {
  readonly applySchema: boolean;
  readonly applyKey: boolean;
}

const KEYS_PER_REPORT = 128;
/** A process that is killed repeats at most so many. */
const KEYS_PER_SAVE = 1024;
/** Faults of one document, which do not stop the rewriting of the others. */
const DOCUMENT_CODES: ReadonlySet<string | undefined> = new Set([
  'DOCUMENTS_INVALID',
  'DOCUMENTS_EXISTS',
  'DOCUMENTS_NOT_UNIQUE',
]);

export class Reencoding {
  readonly #core: DocumentCore;
  readonly #codec: CollectionCodec;
  readonly #format: Declaration['format'];
  readonly #maintenance: Maintenance;
  readonly #options: ReencodingOptions;
  readonly #rewrites: Rewrites;
  readonly #moved = new Set<string>();
  /** The documents whose new keys are still taken, by those keys. */
  readonly #blocked = new Map<string, Uint8Array>();
  #failure: { readonly error: Error; readonly key: Uint8Array } | undefined;
  /** How many outdated documents the round has been told of. */
  #noted = 0;

  constructor(
    core: DocumentCore,
    declaration: Declaration,
    maintenance: Maintenance,
    options: ReencodingOptions,
  ) {
    this.#core = core;
    this.#codec = core.layout.codec as CollectionCodec;
    this.#format = declaration.format;
    this.#maintenance = maintenance;
    this.#options = options;
    this.#rewrites = new Rewrites(core.indexing, {
      concerns: concernsOneDocument,
      report: (error, key) => this.#report(error, key),
    });
  }

  /** Rewrites all outdated documents that it can, and then rejects with the error of the first that it could not. */
  async run(call: LongCall): Promise<number> {
    const { applySchema, applyKey } = this.#options;
    const round = await Round.begin(
      this.#core.layout,
      [this.#format.describe(), applySchema, applyKey].join(),
    );
    const { after, failed } = round.start;
    if (failed !== undefined) {
      const entry = await this.#core.indexing.getEntry(failed);
      if (entry !== undefined) await this.#rewrite(failed, entry);
      await this.#flush(round);
      // It stood for any others that had failed.
      if (this.#failedKey === undefined) round.noteChange();
    }
    await this.#goRound(round, call);
    await round.end();
    if (this.#failedKey !== undefined) throw this.#failure?.error ?? this.#keyTaken(this.#failedKey);
    if (after === undefined) call.end();
    else call.endAnyway();
    return this.#rewrites.applied + this.#moved.size;
  }

  get #failedKey(): Uint8Array | undefined {
    return this.#failure?.key ?? this.#blocked.values().next().value;
  }

  /** It stops only after a document, so that even the shortest calls advance. */
  async #goRound(round: Round, call: LongCall): Promise<void> {
    let [passed, before] = [0, 0];
    await call.expect(async () => {
      const { done, total } = await round.countBefore();
      before = done;
      return total;
    });
    for (const range of round.ranges) {
      for await (const [key, entry] of unheld(this.#core.indexing.fullEntries(range))) {
        await this.#rewrite(key, entry);
        round.pass(key);
        passed += 1;
        try {
          if (passed % KEYS_PER_REPORT === 0)
            call.advance(KEYS_PER_REPORT + (passed > KEYS_PER_REPORT ? 0 : before));
          call.throwIfStopped();
        } catch (reason) {
          await this.#save(round, true);
          if (round.isComplete) return;
          throw reason;
        }
        if (passed % KEYS_PER_SAVE === 0) await this.#save(round, false);
      }
      await this.#flush(round);
    }
  }

  async #save(round: Round, isStopping: boolean): Promise<void> {
    await this.#flush(round);
    await round.save(this.#failedKey, isStopping);
  }

  async #flush(round: Round): Promise<void> {
    const rewrites = this.#rewrites;
    await rewrites.flush();
    // The writer that came first may have had older options.
    const outdated = rewrites.applied + rewrites.overtaken + this.#moved.size;
    if (outdated > this.#noted) round.noteChange();
    this.#noted = outdated;
  }

  async #rewrite(key: Uint8Array, entry: Entry): Promise<void> {
    if (this.#moved.has(keyText(key))) return;
    let isDue = false;
    try {
      const unblocked: Uint8Array[] = [];
      const value = await this.#convert(key, entry, unblocked);
      for (const next of unblocked) {
        const stored = await this.#core.indexing.getEntry(next);
        if (stored !== undefined) await this.#convert(next, stored, unblocked);
      }
      isDue = value !== undefined && this.#rewrites.add(key, entry, value);
    } catch (error) {
      if (!concernsOneDocument(error)) throw error;
      this.#report(error as Error, key);
    }
    if (isDue) await this.#rewrites.flush();
  }

  /** Returns the new value, unless the document is up to date or has to move. Adds the document that waits for its old key to `unblocked`. */
  async #convert(key: Uint8Array, entry: Entry, unblocked: Uint8Array[]): Promise<BytesLike | undefined> {
    const { applySchema, applyKey } = this.#options;
    const blocked = this.#blocked;
    const { stored, document } = await this.#maintenance
      .current(entry.value, applySchema)
      .catch((error: unknown) => {
        throw this.#codec.about(error, key);
      });
    const isUpToDate = this.#format.isUpToDate(entry.value, stored, applySchema ? { document } : undefined);
    const value = isUpToDate ? entry.value : this.#codec.valueToWrite(document);
    const target = this.#maintenance.newKey(document, entry, key, applyKey);
    if (target === undefined) return isUpToDate ? undefined : value;
    const outcome = await this.#move(key, entry, target, value);
    // A document that an earlier call has found blocked comes twice.
    const rival = blocked.get(keyText(target));
    if (outcome === 'taken') {
      if (rival !== undefined && !equalBytes(rival, key)) throw this.#keyTaken(key);
      blocked.set(keyText(target), key);
    } else if (outcome === 'moved') {
      this.#moved.add(keyText(target));
      if (rival !== undefined && equalBytes(rival, key)) blocked.delete(keyText(target));
      const waiting = blocked.get(keyText(key));
      if (waiting !== undefined) unblocked.push(waiting);
      blocked.delete(keyText(key));
    } else this.#rewrites.overtaken += 1;
    return undefined;
  }

  #report(error: Error, key: Uint8Array): void {
    this.#failure ??= {
      error: (Object.hasOwn(error, 'key') ? error : this.#codec.about(error, key)) as Error,
      key,
    };
  }

  /** `changed` if another writer has changed the document meanwhile. */
  async #move(
    key: Uint8Array,
    { version, expiresAt }: Entry,
    target: Uint8Array,
    value: BytesLike,
  ): Promise<'moved' | 'changed' | 'taken'> {
    const { indexing } = this.#core;
    const commands = [
      { type: 'delete', key },
      { type: 'set', key: target, value, expiresAt },
    ] as const;
    const conditions = [
      { key, version },
      { key: target, version: undefined },
    ];
    if ((await indexing.commit(commands, { atomic: 'allOrNothing', conditions })).applied) return 'moved';
    return (await indexing.getEntry(key))?.version === version ? 'taken' : 'changed';
  }

  #keyTaken(key: Uint8Array): Error {
    const message =
      "the key or migrate function changes a document's key to one that is already in use; " +
      'move one of the two documents to an unused key, and call reencode() again';
    return this.#codec.about(new CodedError('DOCUMENTS_EXISTS', message), key) as Error;
  }
}

function concernsOneDocument(error: unknown): boolean {
  return isMigrationFailure(error) || DOCUMENT_CODES.has(errorCode(error));
}
