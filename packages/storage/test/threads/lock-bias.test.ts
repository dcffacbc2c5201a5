/**
 * Proves that the only writer and the commit thread never change the log together, in every order of their
 * steps, on a processor whose stores wait in a buffer before others see them. The steps are those that
 * `revokeBias` in `threads/store-session.ts` draws.
 */
import { expect, test } from 'vitest';

interface State {
  readonly writer: number;
  readonly committer: number;
  readonly lock: number;
  readonly appending: number;
  /** Stores to `appending` that only the writer sees yet. */
  readonly buffer: readonly number[];
  /** How many of them were there when the commit thread began to wait, and are still. */
  readonly older: number;
}

const START: State = { writer: 0, committer: 0, lock: 0, appending: 0, buffer: [], older: 0 };
/** Two records, of four steps each. */
const WRITER_END = 8;
const COMMITTER_END = 4;

/** What can come next; `waits` is whether the commit thread waits until older stores have arrived. */
function next(state: State, waits: boolean): State[] {
  const { writer, committer, lock, appending, buffer, older } = state;
  const states: State[] = [];
  if (buffer.length > 0) {
    const arrived = { ...state, appending: buffer[0]!, buffer: buffer.slice(1) };
    states.push({ ...arrived, older: Math.max(0, older - 1) });
  }
  if (writer < WRITER_END) {
    const step = writer % 4;
    const after = { ...state, writer: writer + 1 };
    if (step === 0) states.push({ ...after, buffer: [...buffer, 1] });
    else if (step === 1) states.push(lock === 0 ? after : { ...after, writer: writer + 2 });
    else if (step === 2) states.push(after);
    else states.push({ ...after, buffer: [...buffer, 0] });
  }
  const after = { ...state, committer: committer + 1 };
  if (committer === 0) states.push({ ...after, lock: 1, older: buffer.length });
  else if (committer === 1 && (!waits || older === 0)) states.push(after);
  else if (committer === 2) {
    states.push(appending === 0 ? after : { ...after, committer: COMMITTER_END, lock: 0 });
  } else if (committer === 3) states.push({ ...after, lock: 0 });
  return states;
}

/** Whether any order of the steps lets the writer append while the commit thread closes the group. */
function canCollide(waits: boolean): boolean {
  const seen = new Set<string>();
  const open = [START];
  for (let state = open.pop(); state !== undefined; state = open.pop()) {
    if (state.writer % 4 === 2 && state.committer === 3) return true;
    for (const following of next(state, waits)) {
      const name = JSON.stringify(following);
      if (seen.has(name)) continue;
      seen.add(name);
      open.push(following);
    }
  }
  return false;
}

test('the writer keeps out while the commit thread closes the group', () => {
  expect(canCollide(true)).toBe(false);
});

test('without the wait, each could miss the other', () => {
  expect(canCollide(false)).toBe(true);
});
