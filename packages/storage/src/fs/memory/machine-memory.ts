/**
 * The memory of the whole machine. Other processes share it, and the system chooses which of them to end, so its shortage
 * stops caches and gives a warning, but refuses no work.
 */
import { availableBytes, freeSwapBytes, machineMemory } from './node-memory-limits.ts';

const MEBIBYTE = 1024 * 1024;
/** Caches beyond their budget leave this share of the machine available. Within it, they leave at most so many bytes. */
const SPARED_SHARE = 1 / 4;
const SPARED_BYTES_MAX = 256 * MEBIBYTE;
const MEASUREMENT_MS = 100;

export interface MachineMeter {
  readonly machineMemory: () => number;
  readonly availableBytes: () => number;
  readonly freeSwapBytes: () => number;
}

export const nodeMachine: MachineMeter = { machineMemory, availableBytes, freeSwapBytes };

export class MachineMemory {
  readonly #meter: MachineMeter;
  #measuredAt = -Infinity;
  #hasWarned = false;

  constructor(meter: MachineMeter) {
    this.#meter = meter;
  }

  hasRoomForCache(bytes: number, isWithinBudget: boolean): boolean {
    const spared = isWithinBudget ? this.#sparedBytes : this.#meter.machineMemory() * SPARED_SHARE;
    return this.#meter.availableBytes() - bytes >= spared;
  }

  /** Calls `warn` once each time that memory and swap space have become short. `now` is monotonic, in milliseconds. */
  warnIfShort(warn: (message: string) => void, now: number): void {
    if (now - this.#measuredAt < MEASUREMENT_MS) return;
    this.#measuredAt = now;
    const available = this.#meter.availableBytes();
    if (available >= 2 * this.#sparedBytes) this.#hasWarned = false;
    if (this.#hasWarned || available >= this.#sparedBytes) return;
    if (available + this.#meter.freeSwapBytes() >= this.#sparedBytes) return;
    this.#hasWarned = true;
    warn(
      `the machine has only ${inMebibytes(available)} of its ${inMebibytes(this.#meter.machineMemory())} available, so caches have ` +
        'stopped growing, and the system may end this process; add memory, or give the process a memory limit, at which new keys are refused',
    );
  }

  get #sparedBytes(): number {
    return Math.min(SPARED_BYTES_MAX, this.#meter.machineMemory() * SPARED_SHARE);
  }
}

export function inMebibytes(bytes: number): string {
  return `${Math.round(bytes / MEBIBYTE)} MiB`;
}
