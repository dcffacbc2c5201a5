/**
 * Checks and changes passwords. A right password succeeds whatever is written concurrently: the login's own
 * writes give way to other changes, and never undo one. An unknown name and a wrong password cause the same
 * work, the same writes and the same result.
 */
import { errorCode, type SingleInput } from '@htkv/engine';
import { nextAttempt } from '@htkv/store/internal';

import { ownedKeyIds, revocation } from '../api-keys/owned-keys.ts';
import { revokeDespiteFaults } from '../api-keys/revoke-despite-faults.ts';
import { catchUp, mayBeOutdated } from '../base/auth-store.ts';
import { change } from '../base/change.ts';
import { isDue } from '../base/coarse-time.ts';
import { throttled } from '../base/failure.ts';
import { AttemptGate } from '../login/attempt-gate.ts';
import { DecoyUser } from '../login/decoy-user.ts';
import type { ServiceContext } from '../login/service-context.ts';
import { userByName, userIdOf } from '../login/user-lookup.ts';
import { userKey } from '../records/key-space.ts';
import { userWrite } from '../records/record-writes.ts';
import { decodeUser, type StoredUser } from '../records/user-record.ts';
import { requireGoodPassword } from '../rules/password-policy.ts';
import {
  newPasswordBytes,
  passwordBytes,
  type CheckedChangeOptions,
  type Password,
} from '../rules/password.ts';
import { lookUpName } from '../rules/username.ts';

/** Maximum number of waiting logins. Each takes little more memory than its password. */
const WAITING_MAX = 20_000;
const SECRET_REFUSED = 'CRYPTO_SECRET_REFUSED';

export class PasswordLogin {
  readonly #context: ServiceContext;
  readonly #decoy: DecoyUser;
  readonly #gate = new AttemptGate(WAITING_MAX);

  constructor(context: ServiceContext) {
    this.#context = context;
    this.#decoy = new DecoyUser(context.hasher, context.options);
  }

  async verify(username: string, password: Password, source: string | undefined): Promise<boolean> {
    const user = await this.#matching(username, password, source);
    if (user === undefined) return false;
    await this.#context.bestEffort.attempt(() => this.#rehash(user, password));
    return true;
  }

  async change(
    username: string,
    oldPassword: Password,
    newPassword: Password,
    { source, revokeApiKeys: revokes }: CheckedChangeOptions,
  ): Promise<boolean> {
    const { hasher, options, emit } = this.#context;
    const bytes = newPasswordBytes(newPassword, options.passwordForm);
    // Retries if the password was changed or rehashed in between.
    for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
      const user = await this.#matching(username, oldPassword, source);
      if (user === undefined) return false;
      await requireGoodPassword(options, newPassword, user.username);
      const replaced = this.#replaceHash(user, await hasher.hash(bytes), revokes);
      if (
        await (revokes ? revokeDespiteFaults(this.#context, { userId: user.userId }, replaced) : replaced)
      ) {
        emit('passwordChanged', { userId: user.userId, source });
        return true;
      }
    }
  }

  /** The user with that name, if the password is right. A failure is counted before this resolves. */
  async #matching(
    username: string,
    password: Password,
    source: string | undefined,
  ): Promise<StoredUser | undefined> {
    const name = lookUpName(username);
    const isPossible = passwordBytes(password, 'exact') !== undefined;
    if (name === undefined || !isPossible) return undefined;
    const { store, secret, throttle, emit } = this.#context;
    await catchUp(store);
    const keys = await secret.keys();
    const sourceTag = source === undefined ? undefined : keys.sourceTag(name, source);
    const isKnown = sourceTag !== undefined && throttle.isKnown(sourceTag);
    // The tag under which failures are counted.
    const tag = isKnown ? sourceTag : keys.nameTag(name);
    const decoy = await this.#decoy.bytes();
    return this.#gate.run(
      tag,
      () => throttle.width(tag),
      async () => {
        const retryAfterMs = throttle.refusalMs(tag);
        if (retryAfterMs > 0) {
          emit('loginThrottled', { userId: userIdOf(store, name), source });
          throw throttled(retryAfterMs);
        }
        const user = userByName(store, name);
        const isRight = await this.#isPasswordOf(user ?? decodeUser(decoy), password);
        if (user === undefined || !isRight || this.#mayBeOutdated(user)) {
          await throttle.recordFailure(tag, isKnown);
          emit('loginFailed', { userId: user?.userId, source });
          return undefined;
        }
        const reset = (): SingleInput[] => [
          ...(isKnown ? [] : throttle.forget(tag)),
          ...(sourceTag === undefined ? [] : throttle.remember(sourceTag)),
        ];
        await this.#context.bestEffort.attempt(() => this.#recordSuccess(user.userId, reset));
        emit('loginSucceeded', { userId: user.userId, source });
        return user;
      },
    );
  }

  #mayBeOutdated({ userId }: StoredUser): boolean {
    const { store } = this.#context;
    return mayBeOutdated(store, store.getEntry(userKey(userId))?.version ?? Infinity);
  }

  async #isPasswordOf(user: StoredUser, password: Password): Promise<boolean> {
    const bytes = passwordBytes(password, user.passwordForm);
    if (bytes === undefined) return false;
    try {
      return await this.#context.hasher.verify(bytes, user.passwordHash);
    } catch (error) {
      // A password that the hasher refuses cannot be any user's: bcrypt takes no NUL.
      if (errorCode(error) === SECRET_REFUSED) return false;
      throw error;
    }
  }

  /** Resets the failure count and updates `lastLogin`, which `lastLoginIntervalMs` makes rare. */
  #recordSuccess(userId: string, reset: () => SingleInput[]): Promise<void> {
    const { store, options } = this.#context;
    const plan = (): { writes: readonly SingleInput[]; result: undefined } => {
      const writes = reset();
      const entry = store.getEntry(userKey(userId));
      const user = entry === undefined ? undefined : decodeUser(entry.value, userId);
      const now = options.now();
      if (
        entry !== undefined &&
        user !== undefined &&
        isDue(user.lastLogin, now, options.lastLoginIntervalMs)
      ) {
        writes.push(userWrite({ ...user, lastLogin: now }, { ifVersion: entry.version }));
      }
      return { writes, result: undefined };
    };
    return change(store, plan, 'memory');
  }

  /** Rehashes the password if the hasher's parameters have been raised, or `passwordForm` has changed. */
  async #rehash(user: StoredUser, password: Password): Promise<void> {
    const { hasher, options } = this.#context;
    const isCurrent = user.passwordForm === options.passwordForm && !hasher.needsRehash(user.passwordHash);
    if (isCurrent) return;
    const bytes = passwordBytes(password, options.passwordForm);
    if (bytes !== undefined) await this.#replaceHash(user, await hasher.hash(bytes, user.passwordHash));
  }

  /**
   * Replaces the password hash. False, with nothing written, if the user was deleted or no longer has the
   * hash in `user`.
   */
  #replaceHash(user: StoredUser, passwordHash: string, revokes = false): Promise<boolean> {
    const { store, options } = this.#context;
    return change(store, () => {
      const { userId } = user;
      const entry = store.getEntry(userKey(userId));
      const current = entry === undefined ? undefined : decodeUser(entry.value, userId);
      if (entry === undefined || current?.passwordHash !== user.passwordHash)
        return { writes: [], result: false };
      const next: StoredUser = { ...current, passwordHash, passwordForm: options.passwordForm };
      const writes = [
        userWrite(next, { ifVersion: entry.version }),
        ...(revokes ? ownedKeyIds(store, userId).flatMap((keyId) => revocation(userId, keyId)) : []),
      ];
      return { writes, result: true };
    });
  }
}
