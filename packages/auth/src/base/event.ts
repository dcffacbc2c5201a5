/**
 * Events about users and API keys, emitted as they happen: enough for an audit log, which the caller keeps.
 */
import type { BestEffortWrites } from './best-effort-writes.ts';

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
  /** Absent for a login with an unknown username, and for a key that was rejected, or revoked by id. */
  readonly userId?: string | undefined;
  /** Absent if all of a user's keys were revoked in a damaged store. */
  readonly keyId?: string | undefined;
  /** The `source` option of the call. */
  readonly source?: string | undefined;
}

/** Emits an event, if there is a listener. */
export type Emit = (type: AuthEventType, about: Omit<AuthEvent, 'type' | 'at'>) => void;

/**
 * An error that the listener throws or rejects with goes to `onNoteFailure`, and never changes the outcome of
 * a call.
 */
export function createEmitter(
  onEvent: ((event: AuthEvent) => void | Promise<void>) | undefined,
  now: () => number,
  bestEffort: BestEffortWrites,
): Emit {
  if (onEvent === undefined) return () => undefined;
  return (type, about) => bestEffort.begin(async () => onEvent({ type, at: now(), ...about }));
}
