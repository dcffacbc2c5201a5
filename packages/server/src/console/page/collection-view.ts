/** The Collections page: a list of collections, a table of documents, and one document as JSON. It is read-only. */
import { button, element, report, shownTime, table } from './elements.ts';
import { jsonView, previewOf, propertiesOf, tagOf } from './json-view.ts';
import type { KeySpace } from './key-space.ts';
import { Pager } from './pager.ts';

interface Collection {
  readonly name: string;
  readonly prefix: string;
  readonly documents: number;
  /** Whether counting stopped at `documents`. */
  readonly hasMore: boolean;
  readonly indexes: readonly { readonly name: string; readonly unique: boolean; readonly ready: boolean }[];
}

interface StoredDocument {
  readonly key: unknown;
  readonly value: unknown;
  readonly expiresAt?: number;
}

const PLAIN_VALUES = 'htkv.values';
const COLUMNS_MAX = 12;

/** `linked` is the name in the URL. */
export async function collectionView(space: KeySpace, linked: string): Promise<HTMLElement> {
  const list = element('div', { className: 'names' });
  const panel = element('div');
  const choose = (collection: Collection, index: number): void => {
    for (const [at, each] of [...list.children].entries()) each.ariaCurrent = String(at === index);
    panel.replaceChildren(documentsView(space, collection));
  };
  const item = (collection: Collection, index: number): HTMLElement => {
    const made = button('', () => {
      history.replaceState(undefined, '', space.linkToName('collections', collection.name));
      choose(collection, index);
    });
    made.append(element('span', {}, titleOf(collection)), element('small', {}, countOf(collection)));
    return made;
  };
  const pager = new Pager<Collection>(
    (query) => space.readForConsole('collections', query),
    (items) => {
      const sorted = items.toSorted(
        (a, b) => Number(a.name === PLAIN_VALUES) - Number(b.name === PLAIN_VALUES),
      );
      const index = Math.max(
        0,
        sorted.findIndex(({ name }) => name === linked),
      );
      list.replaceChildren(...sorted.map(item));
      if (sorted.length > 0) choose(sorted[index]!, index);
      else
        list.append(element('p', { className: 'quiet' }, 'No collections. The Keys tab shows raw entries.'));
    },
  );
  await pager.refresh();
  return element('div', { className: 'collections' }, element('section', {}, list, pager.root), panel);
}

function documentsView(space: KeySpace, collection: Collection): HTMLElement {
  const { name } = collection;
  const rows = element('div');
  const detail = element('section', { className: 'value', ariaLabel: 'Document', hidden: true });
  let choices = 0;
  const show = (found: StoredDocument | undefined): void => {
    choices += 1;
    detail.hidden = false;
    detail.replaceChildren(
      ...(found === undefined
        ? [element('p', { role: 'alert' }, 'No document has this key.')]
        : detailsOf(found)),
    );
    detail.scrollIntoView({ block: 'nearest' });
  };
  const find = async (key: string): Promise<void> => {
    const choice = ++choices;
    const found = await space.readForConsole<{ document?: StoredDocument }>('document', { name, key });
    if (choice === choices) show(found.document);
  };
  const open = (row: StoredDocument): unknown =>
    tagOf(row.value) === '$tooLarge' ? find(JSON.stringify(row.key)) : show(row);
  const pager = new Pager<StoredDocument>(
    (query) => space.readForConsole('documents', { name, ...query }),
    (items) => rows.replaceChildren(items.length === 0 ? '' : documentTable(items, open)),
  );
  pager
    .refresh()
    .catch((error: unknown) => rows.append(element('p', { role: 'alert' }, (error as Error).message)));

  const key = element('input', {
    type: 'search',
    ariaLabel: 'Key',
    placeholder: 'A key, such as 7, ada or ["ada", 7]',
    spellcheck: false,
  });
  const search = element('form', { className: 'row' }, key, element('button', {}, 'Find'), pager.root);
  search.addEventListener('submit', (event) => {
    event.preventDefault();
    find(key.value).catch(report);
  });
  const heading = element('h2', {}, titleOf(collection));
  const documents = element('section', {}, heading, summaryOf(space, collection), search, rows);
  return element('div', { className: 'documents' }, documents, detail);
}

function summaryOf(space: KeySpace, collection: Collection): HTMLElement {
  const { documents, hasMore, prefix, indexes } = collection;
  const count = element('span', {}, `${countOf(collection)} ${documents === 1 ? 'document' : 'documents'} `);
  const countAll = async (): Promise<void> =>
    count.replaceChildren(`${(await space.count(prefix)).toLocaleString()} documents`);
  if (hasMore) count.append(button('Count all', countAll, { className: 'link' }));
  const names = indexes.map(
    ({ name, unique, ready }) => name + (unique ? ' (unique)' : '') + (ready ? '' : ' (not ready)'),
  );
  return element(
    'p',
    { className: 'quiet' },
    count,
    names.length === 0 ? '' : ` · Indexes: ${names.join(', ')}`,
  );
}

/** Has a column for each property. A document that has none of them fills its row. */
function documentTable(
  documents: readonly StoredDocument[],
  open: (row: StoredDocument) => unknown,
): HTMLElement {
  const all = documents.map(({ value }) => propertiesOf(value));
  const isTabular = all.every(({ size }, index) => size > 0 || tagOf(documents[index]!.value) !== undefined);
  const columns = isTabular
    ? [...new Set(all.flatMap((each) => [...each.keys()]))].slice(0, COLUMNS_MAX)
    : [];
  const titles = columns.length === 0 ? ['Value'] : columns;
  const rows = documents.map((row, index) => {
    const properties = all[index]!;
    const link = button('', () => open(row), { className: 'link' });
    link.append(previewOf(row.key));
    const cells = columns.some((column) => properties.has(column))
      ? columns.map((column) => element('td', {}, previewOf(properties.get(column))))
      : [element('td', { colSpan: titles.length }, previewOf(row.value))];
    return element('tr', {}, element('td', {}, link), ...cells);
  });
  return table(['Key', ...titles], element('tbody', {}, ...rows));
}

function detailsOf({ key, value, expiresAt }: StoredDocument): HTMLElement[] {
  const expiry = expiresAt === undefined ? '' : `Expires ${shownTime(expiresAt)}`;
  return [
    element('h2', {}, `Key ${JSON.stringify(key)}`),
    element('p', { className: 'quiet' }, expiry),
    jsonView(value),
  ];
}

function titleOf({ name }: Collection): string {
  return name === PLAIN_VALUES ? 'Plain values' : name;
}

function countOf({ documents, hasMore }: Collection): string {
  return documents.toLocaleString() + (hasMore ? '+' : '');
}
