/** The console. The fragment of the URL names what is shown: a tab, or `keys/KEY/NAMESPACE` with a hexadecimal key. */
import { changeView } from './change-view.ts';
import { discardDrafts, hasDrafts } from './drafts.ts';
import { button, element, isConfirmed, notices, notify } from './elements.ts';
import { KeySpace } from './key-space.ts';
import { KeyView } from './key-view.ts';
import { namespaceView } from './namespace-view.ts';
import { nodeView } from './node-view.ts';
import { askJson, hasStatus, hasToken, setToken, TOKEN_REFUSED, type Session } from './server.ts';
import { signInView, TOKEN_NOT_VALID } from './sign-in-view.ts';
import { statisticsView } from './statistics-view.ts';
import { userView } from './user-view.ts';

interface Tab {
  readonly name: string;
  readonly isOffered: boolean;
  readonly view: () => HTMLElement | Promise<HTMLElement>;
}

const nav = element('nav');
const account = element('div', { className: 'account' });
const damage = element(
  'a',
  { className: 'danger', href: '#statistics', hidden: true },
  'The store is damaged',
);
const main = element('main');
/** Ends what the present view does in the background. */
let shown = new AbortController();

function start(): void {
  const header = element('header', {}, element('h1', {}, 'Hightower KV'), nav, damage, account);
  document.body.replaceChildren(header, main, notices);
  addEventListener('hashchange', () => void show());
  // Drafts are kept, so that they can be saved with another token.
  addEventListener(TOKEN_REFUSED, () => showSignIn(TOKEN_NOT_VALID));
  addEventListener('beforeunload', (event) => {
    if (hasDrafts()) event.preventDefault();
  });
  void show();
}

function leaveView(): AbortSignal {
  shown.abort();
  shown = new AbortController();
  document.querySelector('dialog')?.close();
  return shown.signal;
}

async function show(): Promise<void> {
  const signal = leaveView();
  try {
    const session = await askJson<Session>('console/session');
    if (signal.aborted) return;
    const tabs = tabsOf(session, signal).filter(({ isOffered }) => isOffered);
    const chosen = tabs.find((tab) => linkTo(tab) === location.hash.split('/')[0]) ?? tabs[0]!;
    nav.replaceChildren(
      ...tabs.map((tab) =>
        element('a', { href: linkTo(tab), ariaCurrent: tab === chosen ? 'page' : 'false' }, tab.name),
      ),
    );
    showAccount(session);
    damage.hidden = session.isDamaged !== true;
    const view = await chosen.view();
    if (!signal.aborted) main.replaceChildren(view);
  } catch (error) {
    if (signal.aborted) return;
    const { message } = error as Error;
    if (hasStatus(error, 401)) showSignIn('');
    else if (hasStatus(error, 403) && !hasToken()) showSignIn(message);
    else main.replaceChildren(element('p', { role: 'alert' }, message));
  }
}

function tabsOf({ scopes, grants, hasNamespaces, isNode }: Session, signal: AbortSignal): Tab[] {
  const spaces = grants.map((grant) => new KeySpace(grant));
  const outside = spaces.find(({ namespace }) => namespace === undefined);
  const isAdmin = scopes.includes('admin');
  return [
    { name: 'Keys', isOffered: true, view: () => keyView(spaces) },
    { name: 'Changes', isOffered: outside !== undefined, view: () => changeView(outside!, signal) },
    {
      name: 'Namespaces',
      isOffered: hasNamespaces && (isAdmin || spaces.some((space) => space !== outside)),
      view: () => namespaceView(spaces, isAdmin, show),
    },
    { name: 'Statistics', isOffered: outside?.mayRead('') === true, view: () => statisticsView(signal) },
    {
      name: 'Nodes',
      isOffered: isNode && outside?.mayRead('') === true,
      view: () => nodeView(isAdmin, signal),
    },
    { name: 'Users', isOffered: isAdmin, view: userView },
  ];
}

function linkTo({ name }: Tab): string {
  return `#${name.toLowerCase()}`;
}

async function keyView(spaces: readonly KeySpace[]): Promise<HTMLElement> {
  const [, key = '', name] = location.hash.split('/');
  const namespace = name === undefined ? undefined : decodeURIComponent(name);
  const linked = spaces.find((each) => each.namespace === namespace);
  const space = linked ?? spaces[0];
  if (space === undefined) return element('p', {}, 'This API key may read no keys.');
  if (linked === undefined && namespace !== undefined)
    notify(`The namespace ${namespace} does not exist, or may not be read.`);
  // A link may be older than the token.
  const isShown = space === linked && /^(?:[0-9a-f]{2})+$/.test(key) && space.mayRead(key);
  const view = new KeyView(space, spaces);
  await view.show(isShown ? key : undefined);
  return view.root;
}

function showAccount({ keyId, scopes }: Session): void {
  // Without a token the store either has no API keys, or is open to everyone but administrators.
  if (keyId === undefined)
    account.replaceChildren(scopes.includes('admin') ? '' : button('Sign in', () => showSignIn('')));
  else {
    const allowed = element('span', { className: 'quiet', title: keyId }, scopes.join(', '));
    account.replaceChildren(allowed, button('Sign out', signOut));
  }
}

function showSignIn(problem: string): void {
  leaveView();
  setToken(undefined);
  nav.replaceChildren();
  account.replaceChildren();
  damage.hidden = true;
  main.replaceChildren(signInView(problem, () => void show()));
}

/** Leaves nothing of the store in the page. */
async function signOut(): Promise<void> {
  if (hasDrafts() && !(await isConfirmed('Sign out, and discard your edits?', 'Discard'))) return;
  discardDrafts();
  notices.replaceChildren();
  history.replaceState(undefined, '', location.pathname);
  setToken(undefined);
  main.replaceChildren();
  await show();
}

start();
