/** Previous and Next buttons for a route that returns pages. */
import { button, element } from './elements.ts';

export interface Page<Item> {
  readonly items: readonly Item[];
  /** Absent on the last page. */
  readonly cursor?: string;
}

type Query = Readonly<Record<string, string>>;

export class Pager<Item> {
  readonly root: HTMLElement;
  readonly #read: (query: Query) => Promise<Page<Item>>;
  readonly #show: (items: readonly Item[]) => void;
  readonly #previous = button('Previous', () => this.#load(this.#cursors.slice(0, -1)));
  readonly #next = button('Next', () => this.#load(this.#nextCursors));
  /** The cursors that lead to the current page. */
  #cursors: readonly string[] = [];
  #nextCursors: readonly string[] = [];
  #shown = '';
  #loads = 0;

  constructor(read: (query: Query) => Promise<Page<Item>>, show: (items: readonly Item[]) => void) {
    this.#read = read;
    this.#show = show;
    this.root = element('div', { className: 'actions pager', hidden: true }, this.#previous, this.#next);
  }

  /** Reads the current page. An unchanged page is not drawn again, so the focus and the selection stay. */
  refresh(): Promise<void> {
    return this.#load(this.#cursors);
  }

  /** Reads and draws the first page, after the query has changed. */
  restart(): Promise<void> {
    this.#shown = '';
    return this.#load([]);
  }

  async #load(cursors: readonly string[]): Promise<void> {
    const load = ++this.#loads;
    this.#cursors = cursors;
    const { items, cursor } = await this.#read(cursors.length === 0 ? {} : { cursor: cursors.at(-1)! });
    if (load !== this.#loads) return;
    this.#nextCursors = cursor === undefined ? cursors : [...cursors, cursor];
    this.#previous.disabled = cursors.length === 0;
    this.#next.disabled = cursor === undefined;
    this.root.hidden = this.#previous.disabled && this.#next.disabled;
    const text = JSON.stringify(items);
    if (text !== this.#shown) this.#show(items);
    this.#shown = text;
  }
}
