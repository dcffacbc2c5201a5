/**
 * One entry, or the form for a new one. Replacing or deleting any version but the shown one needs
 * confirmation.
 */
import { hexOfText, shownKey } from './bytes.ts';
import { draftsOf, NEW_KEY } from './drafts.ts';
import {
  button,
  download,
  element,
  fileButton,
  isConfirmed,
  labelled,
  notify,
  shownBytes,
  shownCount,
  shownTime,
} from './elements.ts';
import type { Content, KeySpace, StoredEntry } from './key-space.ts';
import { TYPES, ValueEditor } from './value-editor.ts';

/** What the panel beside the tree works on, and how it reports to the view of both. */
export interface PanelContext {
  readonly space: KeySpace;
  /** Reads the tree again, and shows a key, or the overview if none is given. */
  readonly refresh: (key?: string) => Promise<void>;
  readonly onDraft: () => void;
}

export async function entryView(key: string, context: PanelContext): Promise<HTMLElement> {
  const { space, refresh } = context;
  const drafts = draftsOf(space.namespace);
  const draft = drafts.get(key);
  const entry = draft?.entry ?? (await space.readEntry(key));
  if (entry === undefined) return element('p', { className: 'quiet' }, `${shownKey(key)} does not exist.`);
  const isWhole = entry.size === entry.bytes.length;
  const mayWrite = space.mayWrite(key);
  const isReadOnly = !isWhole || !mayWrite;
  const editor = new ValueEditor(entry, draft, { isReadOnly });
  const store = async (content: Content): Promise<void> => {
    if (!(await writeOrAsk(space, key, content, entry.version))) return;
    drafts.delete(key);
    notify(`Saved ${shownKey(key)}.`);
    await refresh(key);
  };
  const save = async (): Promise<void> =>
    editor.isChanged ? store(editor.content) : notify(`${shownKey(key)} has no changes to save.`);
  const upload = async ([file]: readonly File[]): Promise<void> => {
    if (!(await isConfirmed(`Replace the value of ${shownKey(key)} with ${file!.name}?`, 'Replace'))) return;
    await store({ ...contentOf(file!), expiresAt: entry.expiresAt });
  };
  const saveFile = async (): Promise<void> =>
    download(shownKey(key).split(/[/:]/).at(-1) || 'value', await space.readWholeValue(key));
  const discard = discardButton(key, context);
  const form = element(
    'form',
    { className: 'entry', onsubmit: () => false },
    element('h2', { tabIndex: -1 }, shownKey(key)),
    element('p', { className: 'quiet' }, summaryOf(entry)),
    ...(isWhole
      ? []
      : [
          element(
            'p',
            {},
            'Only the beginning of this value is shown. Download it to see or edit all of it.',
          ),
        ]),
    ...editor.elements,
    element(
      'div',
      { className: 'actions' },
      ...(isReadOnly ? [] : [button('Save', save, { className: 'primary' })]),
      button('Download', saveFile),
      ...(mayWrite
        ? [
            fileButton('Upload', upload, { multiple: false }),
            button('Delete', () => remove(key, entry, context), { className: 'danger' }),
          ]
        : []),
      discard,
    ),
  );
  form.addEventListener('input', () => {
    if (editor.isChanged) drafts.set(key, { ...editor.fields, entry, name: '' });
    else drafts.delete(key);
    discard.hidden = !drafts.has(key);
    context.onDraft();
  });
  return form;
}

/** The form for a key that does not exist yet. `prefix` is the text that its name begins with. */
export function newEntryView(prefix: string, context: PanelContext): HTMLElement {
  const { space } = context;
  const drafts = draftsOf(space.namespace);
  const draft = drafts.get(NEW_KEY);
  const name = element('input', { value: draft?.name ?? prefix, spellcheck: false });
  const editor = new ValueEditor(undefined, draft, { isReadOnly: false });
  const save = async (): Promise<void> => {
    if (name.value === '') throw new RangeError('Enter a key.');
    const key = hexOfText(name.value);
    if (!(await writeOrAsk(space, key, editor.content, undefined))) return;
    drafts.delete(NEW_KEY);
    notify(`Saved ${shownKey(key)}.`);
    await context.refresh(key);
  };
  const discard = discardButton(NEW_KEY, context);
  const form = element(
    'form',
    { className: 'entry', onsubmit: () => false },
    element('h2', {}, 'New key'),
    labelled('Key', name),
    ...editor.elements,
    element('div', { className: 'actions' }, button('Save', save, { className: 'primary' }), discard),
  );
  form.addEventListener('input', () => {
    drafts.set(NEW_KEY, { ...editor.fields, entry: undefined, name: name.value });
    discard.hidden = false;
    context.onDraft();
  });
  return form;
}

/** Writes if the key has `version`, or without one is absent; else only if the user agrees. Resolves with whether it has written. */
export async function writeOrAsk(
  space: KeySpace,
  key: string,
  content: Content,
  version: string | undefined,
): Promise<boolean> {
  if (await space.writeIf(key, content, version)) return true;
  const problem = version === undefined ? 'already exists' : 'has changed since you opened it';
  if (!(await isConfirmed(`${shownKey(key)} ${problem}. Replace its value with yours?`, 'Replace')))
    return false;
  await space.write(key, content);
  return true;
}

export function contentOf(file: File): Content {
  return { bytes: file, type: file.type || TYPES.hex, expiresAt: undefined };
}

/** Offers Undo if the page holds all that would be lost, and otherwise asks first. */
async function remove(key: string, entry: StoredEntry, { space, refresh }: PanelContext): Promise<void> {
  const drafts = draftsOf(space.namespace);
  const name = shownKey(key);
  const isWhole = entry.size === entry.bytes.length;
  if (!isWhole || drafts.has(key)) {
    const question = isWhole
      ? `Delete ${name}, and discard your edits?`
      : `Delete ${name} (${shownBytes(entry.size)})? This cannot be undone.`;
    if (!(await isConfirmed(question, 'Delete'))) return;
  }
  if (!(await space.deleteIf(key, entry.version))) {
    throw new Error(`Nothing was deleted: ${name} has changed since you opened it.`);
  }
  drafts.delete(key);
  const undo = async (): Promise<void> => {
    if (!(await writeOrAsk(space, key, entry, undefined))) throw new Error(`${name} was not restored.`);
    await refresh(key);
  };
  notify(`Deleted ${name}.`, isWhole ? { name: 'Undo', run: undo } : undefined);
  await refresh();
}

function discardButton(key: string, { space, refresh }: PanelContext): HTMLElement {
  const drafts = draftsOf(space.namespace);
  const discard = async (): Promise<void> => {
    if (
      !(await isConfirmed(
        `Discard your edits to ${key === NEW_KEY ? 'the new key' : shownKey(key)}?`,
        'Discard',
      ))
    )
      return;
    drafts.delete(key);
    await refresh(key === NEW_KEY ? undefined : key);
  };
  return button('Discard edits', discard, { hidden: !drafts.has(key) });
}

function summaryOf({ size, type, version, timestamp }: StoredEntry): string {
  return [
    shownCount(size, 'byte'),
    ...(type === TYPES.hex ? [] : [type]),
    `version ${version.replaceAll('"', '')}`,
    `written ${shownTime(timestamp)}`,
  ].join(', ');
}
