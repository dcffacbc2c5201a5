/** Follows `/watch` across broken connections, so that each change arrives once. */
import { ask, hasStatus, ServerFailure } from './server.ts';

export interface StoredChange {
  readonly type: 'set' | 'delete';
  readonly key: string;
  readonly version: number;
  readonly timestamp: number;
}

export interface ChangeListener {
  readonly onChange: (change: StoredChange) => void;
  /** Changes were missed, because the server no longer has them. */
  readonly onGap: () => void;
  /** Called with a connection error, and with undefined while changes arrive. */
  readonly onProblem: (error: Error | undefined) => void;
}

const RETRY_MS = 2000;

/** Resolves when `signal` aborts, or the token is not permitted. */
export async function followChanges(
  prefix: string,
  signal: AbortSignal,
  listener: ChangeListener,
): Promise<void> {
  let since = '';
  while (!signal.aborted) {
    try {
      const query = new URLSearchParams({ encoding: 'hex', values: 'false', prefix, since });
      for await (const { id, event, data = '' } of eventsOf(await ask(`watch?${query}`, { signal }))) {
        if (event === 'error') throw new Error((JSON.parse(data) as { error: string }).error);
        if (event !== undefined) listener.onChange({ ...JSON.parse(data), type: event });
        since = id ?? since;
        listener.onProblem(undefined);
      }
      throw new Error('Connection lost. Reconnecting…');
    } catch (error) {
      if (signal.aborted) return;
      listener.onProblem(error as Error);
      if (hasStatus(error, 410)) {
        since = '';
        listener.onGap();
      } else if (error instanceof ServerFailure && error.status < 500) return;
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

async function* eventsOf({
  body,
}: Response): AsyncGenerator<Partial<Record<'id' | 'event' | 'data', string>>> {
  let rest = '';
  for await (const part of body!.pipeThrough(new TextDecoderStream())) {
    const blocks = (rest + part).split('\n\n');
    rest = blocks.pop() ?? '';
    for (const block of blocks) {
      yield Object.fromEntries(
        Array.from(block.matchAll(/^(\w+): (.*)$/gm), ([, name, value]) => [name, value]),
      );
    }
  }
}
