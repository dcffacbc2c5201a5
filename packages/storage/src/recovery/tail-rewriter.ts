/**
 * Rewrites records that recovery found but that are not proven durable. They keep their sequences, and are
 * written in as many groups and segments as necessary. All of them become part of the store together, when a
 * manifest names their segments.
 */
import { recordBytes, type RecordHead, type ValuePointer } from '../format/record.ts';
import type { LogContext } from '../log/log-context.ts';

/** A record to rewrite unchanged, including its sequence. */
export interface RewrittenRecord {
  readonly head: RecordHead;
  readonly key: Uint8Array;
  readonly value: Uint8Array | ValuePointer | undefined;
}

export class TailRewriter {
  readonly #context: LogContext;

  constructor(context: LogContext) {
    this.#context = context;
  }

  /** Sequence of the record being rewritten, 0 for none; new segments begin with it. */
  get sequence(): number {
    return this.#context.log.groups.rewriteSequence;
  }

  /**
   * Rewrites the records of a group behind the previous ones; `firstSequence` is the place of its first
   * write. Throws what writing throws.
   */
  rewrite(records: readonly RewrittenRecord[], firstSequence: number): void {
    const { log, writer } = this.#context;
    const { groups } = log;
    groups.rewriteSequence = Math.max(groups.rewriteSequence, firstSequence);
    for (const { head, key, value } of records) {
      if (head.relocated !== true) groups.rewriteSequence = head.sequence;
      const { keyBytes, valueBytes, expiresAt, separated } = head;
      log.reserveOne(recordBytes(keyBytes, valueBytes, expiresAt !== undefined, separated));
      writer.find(key, head.system);
      writer.rewrite(head, value, groups.rewriteSequence);
    }
  }

  /** Makes the rewritten records durable, and publishes a manifest with their segments. */
  finish(): void {
    const { log, catalog } = this.#context;
    log.commit(true);
    log.groups.rewriteSequence = 0;
    catalog.publish(false);
  }
}
