/** The namespaces with their sizes and limits. Administrators make and delete them here. */
import { button, element, isConfirmed, labelled, shownBytes, shownCount, table } from './elements.ts';
import type { KeySpace } from './key-space.ts';
import { askJson, hasStatus } from './server.ts';

interface Namespace {
  readonly keyCount: number;
  readonly totalSize: number;
  /** 0 is no limit. */
  readonly maxKeys: number;
  readonly maxValueSize: number;
}

interface Unnamed {
  readonly id: string;
  readonly keyCount: number;
  readonly firstKeys: readonly string[];
}

const UNNAMED = 'admin/unnamed-namespaces';

/** `onChange` shows the view again. */
export async function namespaceView(
  spaces: readonly KeySpace[],
  isAdmin: boolean,
  onChange: () => Promise<void>,
): Promise<HTMLElement> {
  const rows = element('tbody');
  for (const space of spaces) {
    if (space.namespace !== undefined)
      rows.append(await namespaceRow(space, space.namespace, isAdmin, onChange));
  }
  const list =
    rows.childElementCount === 0
      ? element('p', { className: 'quiet' }, 'No namespaces.')
      : table(['Name', 'Keys', 'Size', 'Max keys', 'Max value size', ''], rows);
  if (!isAdmin) return element('section', {}, list);
  const { namespaces: unnamed } = await askJson<{ namespaces: Unnamed[] }>(UNNAMED);
  return element(
    'section',
    {},
    list,
    namespaceForm(onChange),
    ...unnamed.map((each) => unnamedForm(each, onChange)),
  );
}

function unnamedForm({ id, keyCount, firstKeys }: Unnamed, onChange: () => Promise<void>): HTMLElement {
  const path = `${UNNAMED}/${encodeURIComponent(id)}`;
  const name = element('input', { required: true, spellcheck: false });
  const giveName = async (): Promise<void> => {
    if (name.value === '') throw new RangeError('Enter a name for the namespace.');
    await askJson(path, 'PUT', { name: name.value });
    await onChange();
  };
  const remove = async (): Promise<void> => {
    if (
      !(await isConfirmed(
        `Delete this namespace and its ${shownCount(keyCount)}? This cannot be undone.`,
        'Delete',
      ))
    )
      return;
    await askJson(path, 'DELETE');
    await onChange();
  };
  return element(
    'form',
    { ariaLabel: `Unnamed namespace ${id}`, onsubmit: () => false },
    element(
      'p',
      { className: 'danger' },
      `The name of a namespace with ${shownCount(keyCount)} is lost or damaged. Assign a new name to use ` +
        `it again. Its first keys are: ${firstKeys.join(', ')}`,
    ),
    element(
      'div',
      { className: 'row' },
      labelled('New name', name),
      button('Assign name', giveName),
      button('Delete', remove, { className: 'danger' }),
    ),
  );
}

async function namespaceRow(
  space: KeySpace,
  name: string,
  isAdmin: boolean,
  onChange: () => Promise<void>,
): Promise<HTMLElement> {
  const remove = async (): Promise<void> => {
    const question = `Delete the namespace ${name} and its ${shownCount(await space.count(''))}? This cannot be undone.`;
    if (!(await isConfirmed(question, 'Delete'))) return;
    await askJson(pathOf(name), 'DELETE');
    await onChange();
  };
  // A token for a prefix may not ask about the whole namespace.
  const figures = space.mayRead('')
    ? await askJson<Namespace>(pathOf(name)).then(figuresOf, unreadable)
    : ['', '', '', ''];
  const cells = [
    element('a', { href: space.linkTo() }, name),
    ...figures,
    isAdmin ? button('Delete', remove, { className: 'danger' }) : '',
  ];
  return element('tr', {}, ...cells.map((cell) => element('td', {}, cell)));
}

/** A namespace with damaged records must not hide the others. */
function unreadable(error: unknown): string[] {
  if (!hasStatus(error, 500)) throw error;
  return ['cannot be read', '', '', ''];
}

function figuresOf({ keyCount, totalSize, maxKeys, maxValueSize }: Namespace): string[] {
  return [
    keyCount.toLocaleString(),
    shownBytes(totalSize),
    maxKeys === 0 ? 'no limit' : maxKeys.toLocaleString(),
    maxValueSize === 0 ? 'no limit' : shownBytes(maxValueSize),
  ];
}

function namespaceForm(onChange: () => Promise<void>): HTMLElement {
  const name = element('input', { required: true, spellcheck: false });
  const maxKeys = element('input', { type: 'number', min: '0' });
  const maxValueSize = element('input', { type: 'number', min: '0' });
  const limitOf = ({ value }: HTMLInputElement): number | undefined =>
    value === '' ? undefined : Number(value);
  const put = async (): Promise<void> => {
    if (name.value === '') throw new RangeError('Enter a name for the namespace.');
    await askJson(pathOf(name.value), 'PUT', {
      maxKeys: limitOf(maxKeys),
      maxValueSize: limitOf(maxValueSize),
    });
    await onChange();
  };
  return element(
    'form',
    { className: 'row', onsubmit: () => false },
    labelled('Name', name),
    labelled('Max keys (0: no limit)', maxKeys),
    labelled('Max value size in bytes', maxValueSize),
    button('Create or update', put),
  );
}

function pathOf(name: string): string {
  return `ns/${encodeURIComponent(name)}`;
}
