/**
 * Writes once in a store without receipts, such as one of several shards. A mark is durable before the write begins, and the result
 * replaces it afterwards. After a crash in between, the request is not made again.
 */
import type { DurabilityOption, KvStore } from '@htkv/engine';

import { inProgressElsewhere } from '../base/http-failure.ts';
import { answerTo } from '../base/server-failure.ts';
import type { Writer } from '../data/writer.ts';
import type { KeptWrite, Mark } from './kept-write.ts';

/** Wraps `writer` so that it writes once. `answers` is the system key space of marks and results. */
export function writerWithMark(writer: Writer, answers: KvStore, mark: Mark): Writer {
  const count = (write: () => Promise<number>, { durability }: DurabilityOption): Promise<number> =>
    writeOnce({ answers, mark, durability }, write, (sum) => ({ sum }));
  return {
    commit: (commands, options) =>
      commands.length === 0
        ? writer.commit(commands, options)
        : writeOnce(
            { answers, mark, durability: options.durability },
            () => writer.commit(commands, options),
            (commit) => (commit.applied ? { commit } : undefined),
          ),
    increment: (change) => count(() => writer.increment(change), change),
    clear: (deletion) => count(() => writer.clear(deletion), deletion),
  };
}

async function writeOnce<Result>(
  {
    answers,
    mark: { key, kept, expiresAt },
    durability,
  }: DurabilityOption & { answers: KvStore; mark: Mark },
  write: () => Promise<Result>,
  keptOf: (result: Result) => Partial<KeptWrite> | undefined,
): Promise<Result> {
  const mark = { type: 'set', key, value: JSON.stringify(kept), expiresAt, ifAbsent: true } as const;
  const marked = await answers.commit([mark], { durability });
  if (!marked.applied) throw inProgressElsewhere();
  let result: Result;
  try {
    result = await write();
  } catch (error) {
    const { status } = answerTo(error);
    // A refused write leaves no mark. After any other failure the outcome is unknown, so the mark stays.
    if (status < 500 || status === 507) await answers.delete(key, { durability });
    throw error;
  }
  const outcome = keptOf(result);
  if (outcome === undefined) await answers.delete(key, { durability });
  // A numeric result has no commit; the mark's own commit is stored to show that the request is complete.
  else
    await answers.put(key, JSON.stringify({ ...kept, commit: marked, ...outcome }), {
      expiresAt,
      durability,
    });
  return result;
}
