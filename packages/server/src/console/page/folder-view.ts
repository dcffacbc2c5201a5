/** All keys with a prefix: how many they are, and what can be done with them together. */
import { hexOfText, shownKey } from './bytes.ts';
import {
  button,
  download,
  element,
  fileButton,
  isConfirmed,
  notify,
  report,
  shownCount,
} from './elements.ts';
import { contentOf, writeOrAsk, type PanelContext } from './entry-view.ts';

/** The empty prefix is the whole space, which cannot be deleted here. */
export function folderView(prefix: string, { space, refresh }: PanelContext): HTMLElement {
  const name = shownKey(prefix);
  const count = element('p', { className: 'quiet' }, 'Counting…');
  const countAll = async (): Promise<void> => count.replaceChildren(shownCount(await space.count(prefix)));
  const countSome = async (): Promise<void> => {
    const keys = await space.shownCount(prefix);
    count.replaceChildren(keys === '1' ? '1 key' : `${keys} keys `);
    if (keys.endsWith('+')) count.append(button('Count all', countAll, { className: 'link' }));
  };
  countSome().catch(report);

  const saveFile = async (): Promise<void> => {
    const file = name.replace(/[/:]$/, '').replaceAll(/[/:]/g, '-') || (space.namespace ?? 'keys');
    download(`${file}.jsonl`, await space.exportFolder(prefix));
  };
  const upload = async (files: readonly File[]): Promise<void> => {
    let last: string | undefined;
    let written = 0;
    try {
      for (const file of files) {
        const key = prefix + hexOfText(file.name);
        if (!(await writeOrAsk(space, key, contentOf(file), undefined))) continue;
        last = key;
        written += 1;
      }
    } finally {
      notify(`${shownCount(written)} written.`);
      if (last !== undefined) await refresh(last);
    }
  };
  const remove = async (): Promise<void> => {
    const question = `Delete ${name} and its ${shownCount(await space.count(prefix))}? This cannot be undone.`;
    if (!(await isConfirmed(question, 'Delete'))) return;
    notify(`${shownCount(await space.deleteFolder(prefix))} deleted.`);
    await refresh();
  };

  const mayWrite = space.mayWrite(prefix);
  return element(
    'form',
    { className: 'entry', onsubmit: () => false },
    element('h2', {}, name || (space.namespace ?? 'All keys')),
    count,
    element(
      'div',
      { className: 'actions' },
      button('Export', saveFile, { title: 'Download as JSON lines for htkvctl import' }),
      ...(mayWrite ? [fileButton('Upload files', upload, { multiple: true })] : []),
      ...(mayWrite && prefix !== '' ? [button('Delete folder', remove, { className: 'danger' })] : []),
    ),
  );
}
