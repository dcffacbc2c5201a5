/** `htkvctl` in this process. */
import { Buffer } from 'node:buffer';
import { Writable } from 'node:stream';

import { run } from '@htkv/cli';

import type { Completed } from './program.ts';

class Captured extends Writable {
  text = '';

  override _write(chunk: Buffer, _: string, callback: () => void): void {
    this.text += chunk.toString();
    callback();
  }
}

export async function htkvctl(
  words: readonly string[],
  { env = {}, stdin = '' }: { env?: Record<string, string>; stdin?: Uint8Array | string } = {},
): Promise<Completed> {
  const [stdout, stderr] = [new Captured(), new Captured()];
  const code = await run(words, { env, stdin: [Buffer.from(stdin)], stdout, stderr }, '1.2.3');
  return { code, stdout: stdout.text, stderr: stderr.text };
}
