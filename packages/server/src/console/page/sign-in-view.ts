/** The form that asks for the token of an API key. */
import { element, labelled } from './elements.ts';
import { setToken } from './server.ts';

export const TOKEN_NOT_VALID =
  'This token is not valid: it is mistyped, or its key was revoked or has expired.';

/** `problem` says why the last token was refused, or is empty. */
export function signInView(problem: string, onToken: () => void): HTMLElement {
  const token = element('input', { type: 'password', autocomplete: 'off', required: true });
  const alert = element('p', { role: 'alert' }, problem);
  const form = element(
    'form',
    { className: 'entry sign-in' },
    element('h2', {}, 'Sign in'),
    labelled('API token', token),
    alert,
    element('div', { className: 'actions' }, element('button', { className: 'primary' }, 'Open the console')),
  );
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    const given = token.value.trim();
    // A header cannot carry other characters.
    if (/^[!-~]+$/.test(given)) {
      setToken(given);
      onToken();
    } else alert.textContent = TOKEN_NOT_VALID;
  });
  queueMicrotask(() => token.focus());
  return form;
}
