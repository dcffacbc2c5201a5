/**
 * Writes once in a store without receipts, such as one of several shards. A mark is durable before the write begins, and the result
 * replaces it afterwards. After a crash in between, the request is not made again.
 */
import type { KvStore } from '@htkv/engine';

import { responseTo } from '../base/server-failure.ts';
import { isFreeing, type RequestWriter } from '../data/writer.ts';
import type { KeptWrite, RequestMark } from './kept-write.ts';
import { ResponseRecord, type MarkOptions } from './response-record.ts';

/** Wraps `writer` so that it writes once. `answers` is the system key space of marks and results. */
export function writerWithMark(writer: RequestWriter, responses: KvStore, mark: RequestMark): RequestWriter {
  const count = (write: () => Promise<number>, options: MarkOptions): Promise<number> =>
    writeOnce({ responses, mark, ...options }, write, (sum) => ({ sum }));
  return {
    commit: (commands, options) =>
      commands.length === 0
        ? writer.commit(commands, options)
        : writeOnce(
            { responses, mark, durability: options.durability, freesRoom: isFreeing(commands, options) },
            () => writer.commit(commands, options),
            (commit) => (commit.applied ? { commit } : undefined),
          ),
    increment: (change) => count(() => writer.increment(change), { durability: change.durability }),
    clear: (deletion) =>
      count(() => writer.clear(deletion), { durability: deletion.durability, freesRoom: true }),
  };
}

async function writeOnce<Result>(
  { responses, mark, ...options }: MarkOptions & { responses: KvStore; mark: RequestMark },
  write: () => Promise<Result>,
  keptOf: (result: Result) => Partial<KeptWrite> | undefined,
): Promise<Result> {
  const record = new ResponseRecord(responses, mark, options);
  const marked = await record.create(mark.kept);
  let result: Result;
  try {
    result = await write();
  } catch (error) {
    const { status } = responseTo(error);
    // A refused write leaves no mark. After any other failure the outcome is unknown, so the mark stays.
    if (status < 500 || status === 507) await record.replace(undefined);
    throw error;
  }
  const outcome = keptOf(result);
  // A numeric result has no commit; the mark's own commit is stored to show that the request is complete.
  const kept = outcome && { ...mark.kept, commit: marked, ...outcome };
  // The caller would take a failure for that of the write, and might make it again. The mark then stays, as after a crash.
  await record.replace(kept).catch(() => undefined);
  return result;
}
