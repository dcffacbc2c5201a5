/**
 * A minimal replicated log: an append-only list of commands. Like a real consensus log, it needs only the
 * command types and the replication interface, not the engine.
 */
import type { CommandSubmitter } from 'hightower-kv/replication';
import {
  checkCommand,
  decodeCommand,
  encodeCommand,
  KvState,
  stampCommand,
  VersionCounter,
  type Command,
} from 'hightower-kv/state';

export class OrderedLog {
  /** Bytes, as they would be kept on disk or sent to another machine. */
  readonly #entries: Uint8Array[] = [];
  readonly #state = new KvState();
  readonly #counter = new VersionCounter();

  /** The number of commands in the log. */
  get length(): number {
    return this.#entries.length;
  }

  /** Appends a command, fixing its version and timestamp so that all replicas reach the same outcome. */
  append(command: Command, timestamp: number): void {
    checkCommand(command);
    const complete = stampCommand(command, { counter: this.#counter, heads: this.#state, timestamp });
    this.#state.apply(complete);
    this.#entries.push(encodeCommand(complete));
  }

  /** Applies the commands from the given position to a store, and returns the new position. */
  async bringUpToDate(store: CommandSubmitter, from: number): Promise<number> {
    const until = this.length;
    for (const entry of this.#entries.slice(from, until)) await store.submit(decodeCommand(entry));
    return until;
  }
}
