/** Reports when contact with the log is lost, why, and when it is back. A problem that lasts is reported once. */
import { messageOf } from '../base/failure.ts';

/** An election takes up to nine seconds. */
const SILENT_SECONDS = 10;
/** Longer than the pauses after which a refused request or subscription is tried again. */
const RECOVERY_SECONDS = 3;
const DIAGNOSE_SECONDS = 5;

export class NatsContact {
  /** The latest problem, until contact is back. */
  problem: string | undefined;
  readonly #warn: (message: string) => void;
  readonly #diagnose: () => Promise<Error | undefined>;
  readonly #reported = new Set<string>();
  /** Undefined until the node follows the log. */
  #silentSeconds: number | undefined;
  #calmSeconds = 0;
  #disconnectedSeconds = 0;

  constructor(warn: (message: string) => void, diagnose: () => Promise<Error | undefined>) {
    this.#warn = warn;
    this.#diagnose = diagnose;
  }

  /** Problems that differ only in what they quote, such as a subject, count as one. */
  report(problem: string): void {
    this.problem = problem;
    this.#calmSeconds = 0;
    const kind = problem.replaceAll(/"[^"]*"/g, '');
    if (!this.#reported.has(kind)) this.#warn(problem);
    this.#reported.add(kind);
  }

  /** A record of the log has arrived, or the node has begun to wait for them. */
  heard(): void {
    this.#silentSeconds = 0;
  }

  /** Called every second, with the server that is connected, if any. */
  tick(server: string | undefined): void {
    this.#calmSeconds += 1;
    this.#disconnectedSeconds = server === undefined ? this.#disconnectedSeconds + 1 : 0;
    if (this.#disconnectedSeconds % DIAGNOSE_SECONDS === 2) void this.#reportDiagnosis();
    if (this.#silentSeconds !== undefined) this.#silentSeconds += 1;
    const silentSeconds = this.#silentSeconds ?? 0;
    if (this.problem === undefined) {
      if (silentSeconds > SILENT_SECONDS) this.report('lost contact with the log: no record arrives');
    } else if (server !== undefined && silentSeconds <= 1 && this.#calmSeconds >= RECOVERY_SECONDS) {
      this.problem = undefined;
      this.#reported.clear();
      this.#warn(`contact with the log is back, through ${server}`);
    }
  }

  async #reportDiagnosis(): Promise<void> {
    const failure = await this.#diagnose();
    if (failure !== undefined && this.#disconnectedSeconds > 0)
      this.report(`cannot connect to a log server: ${messageOf(failure)}`);
  }
}
