/** Which process ships a continuous backup: the owner, for as long as it has the engine open. */
import type { SingleNodeEngine } from '@htkv/engine';
import type { BackupPort, BackupRequest, BackupResponder } from '@htkv/engine/internal';

import type { Membership } from './membership.ts';
import { clientClosed } from '../protocol/requests.ts';

export class SharedBackupPort implements BackupPort {
  readonly seat: undefined;
  responder: BackupResponder | undefined;
  readonly #membership: Membership;

  constructor(membership: Membership) {
    this.#membership = membership;
  }

  async claim(): Promise<SingleNodeEngine | undefined> {
    if (this.#membership.isClosed) throw clientClosed();
    return this.#membership.lastLink?.engine;
  }

  /** The turn ends only with the ownership. */
  async release(): Promise<void> {}

  ask(request: BackupRequest, signal: AbortSignal): Promise<unknown> {
    return this.#membership.call({ type: 'backup', request, isSystem: false }, signal);
  }
}
