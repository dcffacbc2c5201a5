/** Small histories whose verdict is known, for both checkers. */
import type { Operation } from './linearizable.ts';

/** `call` is like `write a`, `read a`, `swap a b`, `swap a b conflict` or `write a unknown`. */
function during(invokedAt: number, returnedAt: number, call: string): Operation {
  const [kind, ...words] = call.split(' ') as [Operation['kind'], ...string[]];
  const expected = kind === 'swap' ? { expected: words.shift()! } : {};
  const [value = '', result = 'done'] = words as [string?, Operation['result']?];
  return { key: 'k', kind, value, ...expected, result, invokedAt, returnedAt };
}

function inTurn(...calls: string[]): Operation[] {
  return calls.map((call, index) => during(2 * index, 2 * index + 1, call));
}

const valid = (name: string, history: Operation[]) => ({ name, history, isLinearizable: true });
const invalid = (name: string, history: Operation[]) => ({ name, history, isLinearizable: false });

export const EXAMPLES = [
  valid('calls in turn', inTurn('read', 'write a', 'swap a b', 'swap a c conflict', 'read b')),
  valid('a read during a write sees either', [
    during(0, 9, 'write a'),
    during(1, 2, 'read'),
    during(3, 4, 'read a'),
  ]),
  valid('an unknown write comes late', inTurn('write a unknown', 'write b', 'read b', 'read a')),
  valid('an unknown write never comes', inTurn('write a', 'swap a b unknown', 'read a', 'write c', 'read c')),
  invalid('a stale read', inTurn('write a', 'write b', 'read a')),
  invalid('a lost write', inTurn('write a', 'read')),
  invalid('a read goes back', [during(0, 9, 'write a'), during(1, 2, 'read a'), during(3, 4, 'read')]),
  invalid('an unknown write comes twice', inTurn('write a unknown', 'read a', 'write b', 'read a')),
  invalid('two swaps win', [...inTurn('write a'), during(2, 5, 'swap a b'), during(3, 4, 'swap a c')]),
  invalid('a conflict without cause', inTurn('write a', 'swap a b conflict')),
];
