/** What happens to users and API keys, told as it happens: enough for an audit log, which the caller keeps. */
import type { Notes } from './notes.ts';

export type AuthEventType =
  | 'loginSucceeded'
  | 'loginFailed'
  | 'loginThrottled'
  | 'userCreated'
  | 'userImported'
  | 'userDeleted'
  | 'passwordChanged'
  | 'passwordReset'
  | 'apiKeyCreated'
  | 'apiKeyChanged'
  | 'apiKeyRotated'
  | 'apiKeyRevoked'
  | 'apiKeyRefused';

export interface AuthEvent {
  readonly type: AuthEventType;
  /** Milliseconds since the epoch. */
  readonly at: number;
  /** None for a login under a name that no user has, and for a key that was refused or revoked by its id. */
  readonly userId?: string | undefined;
  readonly keyId?: string | undefined;
  /** As the call was given it. */
  readonly source?: string | undefined;
}

/** Tells an event, if there is a listener. */
export type Tell = (type: AuthEventType, about: Omit<AuthEvent, 'type' | 'at'>) => void;

/** What a listener throws or rejects with is noted, and changes the outcome of no call. */
export function teller(
  onEvent: ((event: AuthEvent) => void | Promise<void>) | undefined,
  now: () => number,
  notes: Notes,
): Tell {
  if (onEvent === undefined) return () => undefined;
  return (type, about) => notes.begin(async () => onEvent({ type, at: now(), ...about }));
}
