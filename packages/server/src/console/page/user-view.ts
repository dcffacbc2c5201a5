/** Users and their API keys, for administrators. */
import { button, element, isConfirmed, labelled, notify, report, shownTime } from './elements.ts';
import { askJson, ServerFailure } from './server.ts';

interface User {
  readonly userId: string;
  readonly username: string;
  readonly createdAt: number;
  readonly lastLogin?: number;
}

interface ApiKey {
  readonly keyId: string;
  readonly label?: string;
  readonly scopes: readonly string[];
  readonly expiresAt?: number;
  readonly lastUsed?: number;
}

const WITHOUT_USERS =
  'User management requires a master key. Run "htkv-server init" to create the ' +
  'first user, then start the server with its master key.';

export function userView(): HTMLElement {
  const list = element('div');
  const name = element('input', { autocomplete: 'off', required: true });
  const password = element('input', { type: 'password', autocomplete: 'new-password', required: true });
  const show = async (): Promise<void> => {
    const { users } = await askJson<{ users: readonly User[] }>('admin/users');
    const sorted = users.toSorted((left, right) => left.username.localeCompare(right.username));
    list.replaceChildren(...sorted.map((user) => userPart(user, show)));
    if (users.length === 0) list.append(element('p', { className: 'quiet' }, 'No users.'));
  };
  const create = async (): Promise<void> => {
    await askJson('admin/users', 'POST', { username: name.value, password: password.value });
    name.value = '';
    password.value = '';
    await show();
  };
  const form = element(
    'form',
    { className: 'row', onsubmit: () => false },
    labelled('Name', name),
    labelled('Password', password),
    button('Create user', create),
  );
  show().catch((error: Error) => {
    const isMissing = error instanceof ServerFailure && error.code === 'SERVER_ROUTE_NOT_FOUND';
    if (isMissing) form.remove();
    list.replaceChildren(element('p', {}, isMissing ? WITHOUT_USERS : error.message));
  });
  return element('section', {}, list, form);
}

function userPart({ userId, username, lastLogin }: User, onChange: () => Promise<void>): HTMLElement {
  const keys = element('tbody');
  const label = element('input', { placeholder: 'Label' });
  const scopes = element('input', { value: 'read', spellcheck: false });
  const path = `admin/users/${userId}`;
  const show = async (): Promise<void> => {
    const answer = await askJson<{ keys: readonly ApiKey[] }>(`${path}/keys`);
    keys.replaceChildren(...answer.keys.map((key) => keyRow(key, show)));
  };
  const create = async (): Promise<void> => {
    const given = {
      label: label.value,
      scopes: scopes.value.split(/[\s,]+/).filter((scope) => scope !== ''),
    };
    const { token } = await askJson<{ token: string }>(`${path}/keys`, 'POST', given);
    await show();
    notify(`Copy this token now; it will not be shown again: ${token}`, {
      name: 'Copy',
      run: () => navigator.clipboard.writeText(token),
    });
  };
  const remove = async (): Promise<void> => {
    if (!(await isConfirmed(`Delete ${username} and their API keys?`, 'Delete'))) return;
    await askJson(path, 'DELETE');
    await onChange();
  };
  const details = element(
    'details',
    { className: 'user' },
    element('summary', {}, username, element('span', { className: 'quiet' }, ` ${shownTime(lastLogin)}`)),
    element('div', { className: 'scroll' }, element('table', {}, keys)),
    element(
      'form',
      { className: 'row', onsubmit: () => false },
      labelled('New API key', label),
      labelled('Scopes', scopes),
      button('Create key', create),
      button('Delete user', remove),
    ),
  );
  details.addEventListener('toggle', () => {
    if (details.open) show().catch(report);
  });
  return details;
}

function keyRow(
  { keyId, label = '', scopes, expiresAt, lastUsed }: ApiKey,
  onChange: () => Promise<void>,
): HTMLElement {
  const revoke = async (): Promise<void> => {
    const question = `Revoke the API key ${label || keyId}? Programs that use it lose access immediately.`;
    if (!(await isConfirmed(question, 'Revoke'))) return;
    await askJson(`admin/keys/${keyId}`, 'DELETE');
    await onChange();
  };
  const used = lastUsed === undefined ? 'never used' : `last used ${shownTime(lastUsed)}`;
  const ends = expiresAt === undefined ? '' : `expires ${shownTime(expiresAt)}`;
  const cells = [label, scopes.join(' '), used, ends].map((text) => element('td', {}, text));
  return element('tr', {}, ...cells, element('td', {}, button('Revoke', revoke)));
}
