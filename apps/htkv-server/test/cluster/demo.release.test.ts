/** Proves that `pnpm cluster` shows what it says, and without `nats-server` says how to get it. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { NATS_SERVER } from '@htkv/development/nats-servers';
import { expect, test } from 'vitest';

import { freshDirectory } from '../program.ts';

/** The example is a script of the workspace, written for its Node. */
const CAN_RUN = Number.parseInt(process.versions.node, 10) >= 24;

const demo = (env: NodeJS.ProcessEnv): Promise<{ readonly stdout: string }> =>
  promisify(execFile)(process.execPath, [join(import.meta.dirname, '../../../../examples/cluster.ts')], {
    env,
  });

test.runIf(CAN_RUN && NATS_SERVER !== undefined)(
  'each node has every write after the two kills',
  async () => {
    const { stdout } = await demo(process.env);
    expect(stdout.match(/^node-\d has 200 orders, and the counter says 200\.$/gm)).toHaveLength(3);
  },
);

test.runIf(CAN_RUN)('without nats-server it says how to get one', async () => {
  const empty = freshDirectory();
  await expect(demo({ PATH: empty, HOME: empty })).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringContaining('go install github.com/nats-io/nats-server'),
  });
});
