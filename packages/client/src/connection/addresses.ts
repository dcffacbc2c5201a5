/** The addresses of a server, or of the nodes of one cluster. Requests go to one of them until it fails, and then to the next. */
export class Addresses {
  /** Each ends with a slash. */
  readonly #urls: readonly string[];
  #index = 0;

  /** Throws a `TypeError` for what is no URL of a server, and for an empty list. */
  constructor(given: string | URL | readonly (string | URL)[]) {
    this.#urls = [given].flat().map(baseOf);
    if (this.#urls.length === 0) throw new TypeError('expected the URL of at least one server, got none');
  }

  get count(): number {
    return this.#urls.length;
  }

  get current(): string {
    return this.#urls[this.#index]!;
  }

  /** Moves on, unless another request that failed at `url` has done so already. */
  leave(url: string): void {
    if (url === this.current) this.#index = (this.#index + 1) % this.#urls.length;
  }
}

function baseOf(url: string | URL): string {
  const { href, protocol } = new URL(url);
  if (!/^https?:$/.test(protocol))
    throw new TypeError(`expected a URL with http: or https:, got ${protocol}`);
  return href.endsWith('/') ? href : `${href}/`;
}
