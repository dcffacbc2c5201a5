/** A system clock that a test can set, for stores in this process. */
import { systemTime } from '@htkv/development/real-time';
import { onTestFinished, vi } from 'vitest';

/** Returns a function that sets how far the system's clock is ahead. */
export function settableClock(): (aheadMs: number) => void {
  const { now } = Date;
  const [start, beganAt] = [Math.max(systemTime(), Date.UTC(2027, 0)), now()];
  let offsetMs = start - beganAt;
  const spy = vi.spyOn(Date, 'now').mockImplementation(() => now() + offsetMs);
  onTestFinished(() => spy.mockRestore());
  return (aheadMs) => void (offsetMs = start - beganAt + aheadMs);
}
