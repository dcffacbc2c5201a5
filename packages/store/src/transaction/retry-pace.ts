/**
 * Lets the event loop run during a burst of conflicts. A store in this thread decides a commit without waiting, so retries would
 * otherwise follow each other as microtasks until the last transaction has won.
 */
import { realTime } from '../base/real-time.ts';

const RETRIES_PER_TURN = 256;

/** The retries that this turn and the following ones have been given. */
let booked = 0;
/** The starts of the following turns. */
const turns: PromiseWithResolvers<void>[] = [];

/** What a retry has to await, if anything. The holder of a reservation waits for one turn at most, because others wait for it. */
export function paceRetry(isHolder: boolean): Promise<void> | undefined {
  if (booked === 0) realTime.soon(beginTurn);
  const turnsAhead = Math.floor(booked / RETRIES_PER_TURN);
  booked += 1;
  if (turnsAhead === 0) return undefined;
  if (turns.length < turnsAhead) turns.push(Promise.withResolvers());
  return turns[isHolder ? 0 : turnsAhead - 1]!.promise;
}

function beginTurn(): void {
  booked = Math.max(0, booked - RETRIES_PER_TURN);
  turns.shift()?.resolve();
  if (booked > 0) realTime.soon(beginTurn);
}
