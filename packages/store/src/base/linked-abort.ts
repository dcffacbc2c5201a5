/**
 * Replaces `AbortSignal.any`, which leaves a record of every call in a source that lives long. Node 22 needs quadratic time to
 * remove these records, and Node 22 and 24 never remove those of nested calls.
 */

/** The links of a source share one listener: Node warns of many, and searches them all to add or remove one. */
const linksOf = new WeakMap<AbortSignal, Set<LinkedAbort>>();

/** An abort controller that also aborts with the reason of any source, until it is released. */
export class LinkedAbort {
  readonly #controller = new AbortController();
  readonly #sources: readonly AbortSignal[];

  constructor(...sources: (AbortSignal | undefined)[]) {
    this.#sources = sources.filter((source) => source !== undefined);
    const aborted = this.#sources.find((source) => source.aborted);
    if (aborted !== undefined) this.#controller.abort(aborted.reason);
    else for (const source of this.#sources) link(source, this);
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Also releases the link. */
  abort(reason?: unknown): void {
    this.release();
    this.#controller.abort(reason);
  }

  /** Stops following the sources, which until then keep this object in memory. */
  release(): void {
    for (const source of this.#sources) {
      const links = linksOf.get(source);
      if (links?.delete(this) === true && links.size === 0) source.removeEventListener('abort', abortLinks);
    }
  }
}

function link(source: AbortSignal, linked: LinkedAbort): void {
  const links = linksOf.get(source) ?? new Set();
  if (links.size === 0) source.addEventListener('abort', abortLinks);
  linksOf.set(source, links.add(linked));
}

function abortLinks(this: AbortSignal): void {
  for (const linked of linksOf.get(this) ?? []) linked.abort(this.reason);
}
