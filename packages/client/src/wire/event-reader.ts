/**
 * Reads the server-sent events of a watch. The server ends each group of changes with an id that has no data: the position after
 * the group. Libraries for such streams drop it, as their standard says.
 */
export interface EventBlock {
  readonly id: string | undefined;
  /** Undefined for a block that only has a position. */
  readonly event: string | undefined;
  readonly data: string;
}

/** How long a connection may be silent; the server sends something every 15 seconds. */
const SILENCE_MS = 45_000;
/** A proxy may add comments to keep the connection open. */
const HAS_FIELD = /^(?:id|event|data):/m;

/** `connect` gets a signal that aborts when nothing has come for too long. */
export async function* readEvents(
  connect: (alive: AbortSignal) => Promise<ReadableStream<Uint8Array>>,
): AsyncGenerator<EventBlock, void, undefined> {
  const alive = new AbortController();
  const wait = (): ReturnType<typeof setTimeout> => setTimeout(() => alive.abort(), SILENCE_MS);
  let silence = wait();
  const decoder = new TextDecoder();
  let rest = '';
  try {
    const reader = (await connect(alive.signal)).getReader();
    for (;;) {
      const { done, value } = await reader.read();
      clearTimeout(silence);
      if (done) return;
      const text = decoder.decode(value, { stream: true });
      rest += text;
      // A long value comes in many chunks, and is not searched again for each.
      const blocks = text.includes('\n') ? rest.split('\n\n') : [rest];
      rest = blocks.pop() ?? '';
      // The silence timer does not run while the caller processes the events.
      for (const block of blocks) if (HAS_FIELD.test(block)) yield eventOf(block);
      silence = wait();
    }
  } finally {
    clearTimeout(silence);
    alive.abort();
  }
}

function eventOf(block: string): EventBlock {
  const field = (name: string): string | undefined => new RegExp(`^${name}: (.*)$`, 'm').exec(block)?.[1];
  return { id: field('id'), event: field('event'), data: field('data') ?? '' };
}
