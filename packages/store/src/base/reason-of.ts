/** How the cause of a failure appears in a message. */
import { errorCode } from '@htkv/state';

/** The code of a system error, such as `EACCES`. Other errors need their message: Deno's permission errors have no code. */
export function reasonOf(cause: unknown): string {
  const code = errorCode(cause);
  if (code !== undefined && /^E[A-Z0-9]+$/.test(code)) return code;
  return (
    (cause instanceof Error && cause.message) ||
    (code ?? (typeof cause === 'string' ? cause : 'unknown reason'))
  );
}
