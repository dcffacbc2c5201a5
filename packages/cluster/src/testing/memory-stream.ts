/** One log in memory, as a quorum of log servers keeps it. */
import { NotAppended, type LogRecord, type LogSettings, type LogState } from '../log/log.ts';

export class MemoryStream {
  readonly settings: LogSettings;
  #records: LogRecord[] = [];
  #first: number;
  #bytes = 0;

  constructor(settings: LogSettings) {
    this.settings = settings;
    this.#first = settings.founder === '' ? 1 : 2;
  }

  get state(): LogState {
    return {
      ...this.settings,
      first: this.#first,
      firstTime: this.#records[0]?.time ?? 0,
      last: this.#first + this.#records.length - 1,
      bytes: this.#bytes,
    };
  }

  append(data: Uint8Array, time: number): LogRecord {
    if (this.#bytes + data.length > this.settings.bytesMax) throw new NotAppended('the log is full');
    const record = { index: this.#first + this.#records.length, time, data: new Uint8Array(data) };
    this.#records.push(record);
    this.#bytes += data.length;
    return record;
  }

  read(index: number, count: number): LogRecord[] {
    const from = Math.max(0, index - this.#first);
    return this.#records.slice(from, from + count);
  }

  trim(index: number): void {
    for (const { data } of this.#records.splice(0, index + 1 - this.#first)) {
      this.#bytes -= data.length;
      this.#first += 1;
    }
  }
}
