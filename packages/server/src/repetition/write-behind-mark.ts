/**
 * Writes once to a store that cannot have the mark of a request in the same commit, such as a namespace. The mark is durable before
 * the write begins, and the result takes its place afterwards. After a crash in between, the request is not made again.
 */
import type { DurabilityOption, KvStore } from '@htkv/engine';

import type { Writer } from '../data/lone-writes.ts';
import { answeredElsewhere } from '../http-failure.ts';
import { answerTo } from '../server-failure.ts';
import type { KeptWrite } from './kept-write.ts';
import type { Mark } from './marked-store.ts';

/** `answers` are those that the server keeps. */
export function writerBehindMark(writer: Writer, answers: KvStore, { key, kept, expiresAt }: Mark): Writer {
  const once = async <Result>(
    write: () => Promise<Result>,
    keptOf: (result: Result) => Partial<KeptWrite> | undefined,
    { durability }: DurabilityOption = {},
  ): Promise<Result> => {
    const mark = { type: 'set', key, value: JSON.stringify(kept), expiresAt, ifAbsent: true } as const;
    const marked = await answers.commit([mark], { durability });
    if (!marked.applied) throw answeredElsewhere();
    let result: Result;
    try {
      result = await write();
    } catch (error) {
      const { status } = answerTo(error);
      // A write that is refused leaves no mark. Of one that has failed, it is not known what it did.
      if (status < 500 || status === 507) await answers.delete(key, { durability });
      throw error;
    }
    const outcome = keptOf(result);
    if (outcome === undefined) await answers.delete(key, { durability });
    // A counter has no commit to show; that of its mark says that it is answered.
    else
      await answers.put(key, JSON.stringify({ ...kept, commit: marked, ...outcome }), {
        expiresAt,
        durability,
      });
    return result;
  };
  return {
    commit: (commands, options) =>
      once(
        async () => writer.commit(commands, options),
        (commit) => (commit.applied ? { commit } : undefined),
        options,
      ),
    increment: (counter, by, options) =>
      once(
        async () => writer.increment(counter, by, options),
        (sum) => ({ sum }),
        options,
      ),
  };
}
