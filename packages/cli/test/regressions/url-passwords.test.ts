/** Proves that a URL in the place of a command or a path does not put its password in the error. */
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

test.for(['s3cret', '1/s3cret', 'my s3cret@'])('the password %j is not shown', async (password) => {
  const url = `http://ada:${password}@127.0.0.1:8080`;
  for (const argv of [[url], ['get', '--data-dir', `./${url}`, 'key']]) {
    const { stderr } = await runCommand(argv);
    expect(stderr).toMatch(/^error: /);
    expect(stderr).not.toContain('s3cret');
  }
});
