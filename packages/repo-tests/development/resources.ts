/** Closes resources in reverse order. Node 22 has neither `AsyncDisposableStack` nor, in a worker thread, `await using`. */

/** Registers a resource to be closed, and returns it. */
export type Use = <Resource extends AsyncDisposable>(resource: Resource) => Resource;

export class Resources implements AsyncDisposable {
  readonly #open: AsyncDisposable[] = [];

  readonly use: Use = (resource) => {
    this.#open.unshift(resource);
    return resource;
  };

  async close(): Promise<void> {
    for (const resource of this.#open.splice(0)) await resource[Symbol.asyncDispose]();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
