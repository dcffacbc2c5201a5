/** Runs all background work of a simulated engine that is due. */
import type { SimulatedMachine } from '../simulated-machine.ts';

/** Two intervals of compaction and of the sweep, and time for their steps. */
export function comeToRest(machine: SimulatedMachine): Promise<void> {
  return machine.runFor(130_000);
}
