/** The namespaces with their sizes and limits. Administrators make and delete them here. */
import { button, element, isConfirmed, labelled, shownBytes, shownCount, table } from './elements.ts';
import type { KeySpace } from './key-space.ts';
import { askJson } from './server.ts';

interface Namespace {
  readonly keyCount: number;
  readonly totalSize: number;
  /** 0 is no limit. */
  readonly maxKeys: number;
  readonly maxValueSize: number;
}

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
      : table(['Name', 'Keys', 'Size', 'Most keys', 'Largest value', ''], rows);
  return element('section', {}, list, ...(isAdmin ? [namespaceForm(onChange)] : []));
}

async function namespaceRow(
  space: KeySpace,
  name: string,
  isAdmin: boolean,
  onChange: () => Promise<void>,
): Promise<HTMLElement> {
  const remove = async (): Promise<void> => {
    const question = `Delete the namespace ${name} with its ${shownCount(await space.count(''))} for good?`;
    if (!(await isConfirmed(question, 'Delete'))) return;
    await askJson(pathOf(name), 'DELETE');
    await onChange();
  };
  // A token for a prefix may not ask about the whole namespace.
  const figures = space.mayRead('') ? figuresOf(await askJson<Namespace>(pathOf(name))) : ['', '', '', ''];
  const cells = [
    element('a', { href: space.linkTo() }, name),
    ...figures,
    isAdmin ? button('Delete', remove, { className: 'danger' }) : '',
  ];
  return element('tr', {}, ...cells.map((cell) => element('td', {}, cell)));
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
    if (name.value === '') throw new RangeError('The namespace needs a name.');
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
    labelled('Most keys (0: no limit)', maxKeys),
    labelled('Largest value in bytes', maxValueSize),
    button('Make, or set limits', put),
  );
}

function pathOf(name: string): string {
  return `ns/${encodeURIComponent(name)}`;
}
