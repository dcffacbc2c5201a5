/** Proves that reads need neither generated code nor what Node does not document. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { expect, test } from 'vitest';

/** Node's own `toString` calls the method too. */
const WITHOUT_LATIN1_SLICE = `
  const { latin1Slice, toString } = Buffer.prototype;
  delete Buffer.prototype.latin1Slice;
  Buffer.prototype.toString = function (encoding, start = 0, end = this.length) {
    return encoding === 'latin1' ? latin1Slice.call(this, start, end) : toString.call(this, encoding, start, end);
  };`;

test.for([
  ['code generation', '--disallow-code-generation-from-strings', 'without'],
  ['latin1Slice', `--import=data:text/javascript,${encodeURIComponent(WITHOUT_LATIN1_SLICE)}`, 'with'],
])('documents are read without %s', ([, flag, expected]) => {
  const program = join(import.meta.dirname, 'reading-program.ts');
  const output = execFileSync(process.execPath, [flag!, program], { encoding: 'utf8' });
  expect(output).toBe(`read ${expected} generated readers\n`);
});
