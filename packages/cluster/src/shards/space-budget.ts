/** How much a background job may still write to a replica, without asking the device for each value. */
import type { SingleNodeEngine } from '@htkv/engine';

/** The device is asked again after so many bytes, since entries of the log fill it too. */
const STEP_BYTES = 4 * 1024 * 1024;

export class SpaceBudget {
  readonly #engine: SingleNodeEngine;
  readonly #spareBytes: () => number;
  #leftBytes = 0;

  constructor(engine: SingleNodeEngine, spareBytes: () => number) {
    this.#engine = engine;
    this.#spareBytes = spareBytes;
  }

  /** Whether `bytes` fit, beside what the engine's ballast still has to grow by. */
  async allows(bytes: number): Promise<boolean> {
    if (bytes <= this.#leftBytes) return true;
    await this.#engine.flush();
    const { ballastBytes, ballastBytesWanted } = this.#engine.stats().space;
    const spareBytes = this.#spareBytes() - Math.max(0, ballastBytesWanted - ballastBytes);
    this.#leftBytes = Math.min(spareBytes, bytes + STEP_BYTES);
    return bytes <= this.#leftBytes;
  }

  spend(bytes: number): void {
    this.#leftBytes -= bytes;
  }
}
