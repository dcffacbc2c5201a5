/** Runs tests that are written for tape, and reports their results. */
import { once } from 'node:events';

import tape from 'tape';

export interface TapeReport {
  readonly assertions: number;
  /** The names of the failed assertions, each prefixed with that of its test. */
  readonly failures: readonly string[];
}

interface Row {
  readonly type: string;
  readonly id?: number;
  readonly test?: number;
  readonly name?: string;
  readonly ok?: boolean;
}

/** The signature of `tape` itself. */
export type RegisterTape = (
  name: string,
  ...optionsAndBody: [...options: object[], body: tape.TestCase]
) => void;

/** `register` adds all tests before it returns; `beforeEach` runs before each of them. */
export async function tapeReport(
  register: (test: RegisterTape) => void,
  beforeEach: () => void = () => {},
): Promise<TapeReport> {
  const harness = tape.createHarness() as RegisterTape & ReturnType<typeof tape.createHarness>;
  const rows = harness.createStream({ objectMode: true });
  register((name, ...optionsAndBody) => {
    const body = optionsAndBody.pop() as tape.TestCase;
    harness(name, ...(optionsAndBody as object[]), (each) => {
      beforeEach();
      return body(each);
    });
  });
  const tests = new Map<number | undefined, string>();
  const failures: string[] = [];
  let assertions = 0;
  rows.on('data', (row: Row) => {
    if (row.type === 'test') tests.set(row.id, row.name ?? '');
    if (row.type !== 'assert') return;
    assertions += 1;
    if (row.ok !== true) failures.push(`${tests.get(row.test)}: ${row.name}`);
  });
  await once(rows, 'end');
  return { assertions, failures };
}
