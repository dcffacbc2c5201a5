/**
 * The output of several commands on one stream. `get` prints a value without a line end; the next output then begins on
 * a line of its own, so that values can be told apart.
 */
import type { OutputStream } from '../terminal/io.ts';

const LINE_FEED = 0x0a;

export class SeparatedOutput implements OutputStream {
  readonly #stream: OutputStream;
  #endsLine = true;
  #isFirstOfCommand = false;

  constructor(stream: OutputStream) {
    this.#stream = stream;
  }

  get isTTY(): boolean | undefined {
    return this.#stream.isTTY;
  }

  get columns(): number | undefined {
    return this.#stream.columns;
  }

  get getColorDepth(): OutputStream['getColorDepth'] {
    return this.#stream.getColorDepth?.bind(this.#stream);
  }

  /** Marks the start of the next command's output. */
  beginCommand(): void {
    this.#isFirstOfCommand = true;
  }

  /** Called after `get`. An empty value writes nothing, but still needs a line of its own. */
  endValue(): void {
    if (!this.#isFirstOfCommand) return;
    this.#endLine();
    this.#endsLine = false;
  }

  write(chunk: Uint8Array, callback: (error?: Error | null) => void): boolean {
    if (this.#isFirstOfCommand) this.#endLine();
    this.#isFirstOfCommand = false;
    this.#endsLine = chunk.at(-1) === LINE_FEED;
    return this.#stream.write(chunk, callback);
  }

  #endLine(): void {
    if (!this.#endsLine) this.#stream.write(Uint8Array.of(LINE_FEED), () => undefined);
  }

  on(event: 'error', listener: (error: Error) => void): this {
    this.#stream.on(event, listener);
    return this;
  }

  off(event: 'error', listener: (error: Error) => void): this {
    this.#stream.off(event, listener);
    return this;
  }
}
