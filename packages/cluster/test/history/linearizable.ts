/**
 * Checks that a history is linearizable: that its calls can be put into one order which respects their
 * real-time order, and which one register for each key could have produced. Lowe's just-in-time
 * linearization: it keeps every possible state, and linearizes a call only when it returns.
 */

/** Plain data, which Porcupine reads as JSON. The empty value stands for an absent key. */
export interface Operation {
  readonly key: string;
  /** A `swap` writes `value` if the key has `expected`. */
  readonly kind: 'read' | 'write' | 'swap';
  readonly value: string;
  readonly expected?: string;
  /** An `unknown` write takes effect at any time after its invocation, or never. */
  readonly result: 'done' | 'conflict' | 'unknown';
  /** From one counter. */
  readonly invokedAt: number;
  readonly returnedAt: number;
}

interface Configuration {
  readonly value: string;
  /** The calls under way that are already linearized, in ascending order of invocation. */
  readonly linearized: readonly number[];
}

/** The first call that no order explains; undefined if the history is linearizable. */
export function findViolation(history: readonly Operation[]): Operation | undefined {
  for (const operations of Map.groupBy(history, ({ key }) => key).values()) {
    const violation = violationOfKey(operations);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

function violationOfKey(operations: readonly Operation[]): Operation | undefined {
  const events = operations
    .flatMap((operation) => [
      { at: operation.invokedAt, operation },
      ...(operation.result === 'unknown' ? [] : [{ at: operation.returnedAt, operation }]),
    ])
    .sort((left, right) => left.at - right.at);
  const pending = new Set<Operation>();
  let configurations: Configuration[] = [{ value: '', linearized: [] }];
  for (const { operation } of events) {
    if (!pending.has(operation)) {
      pending.add(operation);
      continue;
    }
    configurations = linearize(operation, pending, configurations);
    pending.delete(operation);
    if (configurations.length === 0) return operation;
  }
  return undefined;
}

/** All configurations in which `returning` is linearized, after any of the other pending calls. */
function linearize(
  returning: Operation,
  pending: ReadonlySet<Operation>,
  from: Configuration[],
): Configuration[] {
  const nameOf = ({ value, linearized }: Configuration): string => `${value} ${linearized.join()}`;
  const reached = new Map(from.map((each) => [nameOf(each), each]));
  const results = new Map<string, Configuration>();
  // What is added on the way is visited too.
  for (const { value, linearized } of reached.values()) {
    if (linearized.includes(returning.invokedAt)) {
      const result = { value, linearized: linearized.filter((each) => each !== returning.invokedAt) };
      results.set(nameOf(result), result);
      continue;
    }
    for (const operation of pending) {
      const after = linearized.includes(operation.invokedAt) ? undefined : step(value, operation);
      if (after === undefined) continue;
      const next = {
        value: after,
        linearized: [...linearized, operation.invokedAt].sort((left, right) => left - right),
      };
      if (!reached.has(nameOf(next))) reached.set(nameOf(next), next);
    }
  }
  return [...results.values()];
}

/** The value after the call; undefined if the call cannot have had its result in this state. */
function step(state: string, { kind, value, expected, result }: Operation): string | undefined {
  if (kind === 'read') return state === value ? state : undefined;
  if (kind === 'write') return value;
  if (result === 'conflict') return state === expected ? undefined : state;
  return state === expected ? value : undefined;
}
