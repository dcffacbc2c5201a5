/** The tree of keys, and beside it the entry or folder that is chosen. */
import { bytesOfHex, hexOfText, shownKey, textOf } from './bytes.ts';
import { draftsOf, NEW_KEY } from './drafts.ts';
import { button, element, report } from './elements.ts';
import { entryView, newEntryView, type PanelContext } from './entry-view.ts';
import { folderView } from './folder-view.ts';
import type { KeySpace } from './key-space.ts';
import { KeyTree } from './key-tree.ts';
import { spaceField } from './space-field.ts';

const TYPING_MS = 150;

export class KeyView {
  readonly root: HTMLElement;
  readonly #space: KeySpace;
  readonly #context: PanelContext;
  readonly #tree: KeyTree;
  readonly #panel = element('section', { className: 'value' });
  readonly #drafts = element('div', { className: 'drafts', role: 'group', ariaLabel: 'Edits' });
  readonly #search = element('input', {
    type: 'search',
    placeholder: 'Keys that begin with…',
    ariaLabel: 'Keys that begin with',
    spellcheck: false,
  });
  /** The folder that was chosen last, where a new key begins. */
  #folder = '';
  /** Only the newest choice changes the panel, however slow earlier responses are. */
  #choices = 0;
  /** The URL fragment that this view last set. Any other means that the user is navigating away. */
  #hash = location.hash;

  /** `spaces` are all that the token may read. */
  constructor(space: KeySpace, spaces: readonly KeySpace[]) {
    this.#space = space;
    this.#context = { space, refresh: (key) => this.#afterChange(key), onDraft: () => this.#listDrafts() };
    this.#tree = new KeyTree(space, {
      onKey: (key) => this.#showKey(key),
      onFolder: (prefix) => this.#showFolder(prefix),
    });
    let typing = 0;
    this.#search.addEventListener('input', () => {
      clearTimeout(typing);
      typing = setTimeout(() => void this.#tree.show(hexOfText(this.#search.value)).catch(report), TYPING_MS);
    });
    const create = button('New key', () => this.#showKey(NEW_KEY), { hidden: space.writable.length === 0 });
    const tools = element('div', { className: 'row' }, this.#search, create);
    const list = element(
      'section',
      {},
      spaceField('keys', space, spaces),
      tools,
      this.#drafts,
      this.#tree.root,
    );
    this.root = element('div', { className: 'keys' }, list, this.#panel);
  }

  /** Reads the tree, and shows a key, or the overview if none is given. */
  async show(key: string | undefined): Promise<void> {
    const choices = this.#choices;
    if (key !== undefined) this.#tree.reveal(key);
    this.#listDrafts();
    await this.#tree.show(hexOfText(this.#search.value));
    if (choices !== this.#choices) return;
    await (key === undefined ? this.#showFolder('') : this.#showKey(key));
  }

  async #afterChange(key: string | undefined): Promise<void> {
    // Undo outlives the view in which the key was deleted.
    if (!this.root.isConnected) {
      if (key !== undefined) location.hash = this.#space.linkTo(key);
      return;
    }
    await this.show(key);
    const focused = key === undefined ? '.tree [tabindex="0"]' : 'h2';
    this.root.querySelector<HTMLElement>(focused)?.focus({ preventScroll: true });
  }

  async #showKey(key: string): Promise<void> {
    const isNew = key === NEW_KEY;
    await this.#choose(isNew ? undefined : key, () =>
      isNew ? newEntryView(this.#newName, this.#context) : entryView(key, this.#context),
    );
    // On a phone the panel is above the tree, and may be scrolled out of view.
    if (this.#panel.getBoundingClientRect().top < 0) this.#panel.scrollIntoView();
  }

  #showFolder(prefix: string): Promise<void> {
    this.#folder = prefix;
    return this.#choose(undefined, () =>
      this.#space.mayRead(prefix) ? folderView(prefix, this.#context) : '',
    );
  }

  async #choose(
    key: string | undefined,
    view: () => HTMLElement | string | Promise<HTMLElement>,
  ): Promise<void> {
    const choice = ++this.#choices;
    const shown = await view();
    if (choice !== this.#choices) return;
    if (this.root.isConnected && location.hash === this.#hash) {
      history.replaceState(undefined, '', this.#space.linkTo(key));
      this.#hash = location.hash;
    }
    this.#tree.mark(key);
    this.#panel.replaceChildren(shown);
  }

  get #newName(): string {
    const wanted = [hexOfText(this.#search.value), this.#folder].filter((prefix) => prefix !== '');
    const prefix = [...wanted, ...this.#space.writable].find((each) => this.#space.mayWrite(each));
    return textOf(bytesOfHex(prefix ?? '')) ?? '';
  }

  #listDrafts(): void {
    const links = [...draftsOf(this.#space.namespace).keys()].map((key) =>
      button(key === NEW_KEY ? '(new key)' : shownKey(key), () => this.#showKey(key), { className: 'link' }),
    );
    this.#drafts.replaceChildren(...(links.length === 0 ? [] : ['Not saved:', ...links]));
    this.#drafts.hidden = links.length === 0;
  }
}
