/** Changes outside of namespaces as they happen, newest first. */
import { hexOfText, shownKey } from './bytes.ts';
import { followChanges, type StoredChange } from './change-stream.ts';
import { element, labelled, table } from './elements.ts';
import type { KeySpace } from './key-space.ts';

const ROWS_MAX = 200;

export function changeView(space: KeySpace, signal: AbortSignal): HTMLElement {
  const state = element('p', { className: 'quiet', role: 'status' });
  const rows = element('tbody');
  const search = element('input', { type: 'search', placeholder: 'all keys', spellcheck: false });
  let current = new AbortController();

  const add = (row: HTMLElement): void => {
    rows.prepend(row);
    if (rows.childElementCount > ROWS_MAX) rows.lastElementChild?.remove();
  };
  const follow = (): void => {
    current.abort();
    current = new AbortController();
    const wanted = hexOfText(search.value);
    // A watch has one prefix, and a browser only a few connections, so of several permitted prefixes the first is followed.
    const prefix = space.readable.find((each) => each.startsWith(wanted)) ?? wanted;
    const waiting = prefix === '' ? 'Waiting for changes' : `Waiting for changes to ${shownKey(prefix)}`;
    state.textContent = 'Connecting…';
    void followChanges(prefix, AbortSignal.any([current.signal, signal]), {
      onChange: (change) => add(changeRow(change, space)),
      onGap: () =>
        add(element('tr', {}, element('td', { colSpan: 4, role: 'alert' }, 'Changes were missed here.'))),
      onProblem: (error) => (state.textContent = error?.message ?? waiting),
    });
  };
  search.addEventListener('change', follow);
  follow();

  const changes = table(['Time', 'Change', 'Key', 'Version'], rows);
  return element('section', {}, labelled('Keys that begin with', search), state, changes);
}

function changeRow({ type, key, version, timestamp }: StoredChange, space: KeySpace): HTMLElement {
  const name = type === 'set' ? element('a', { href: space.linkTo(key) }, shownKey(key)) : shownKey(key);
  return element(
    'tr',
    {},
    element('td', {}, new Date(timestamp).toLocaleTimeString()),
    element('td', {}, type === 'set' ? 'written' : 'deleted'),
    element('td', { className: 'key' }, name),
    element('td', {}, String(version)),
  );
}
