/** Which process ships a continuous backup: the owner, for as long as it has the engine open. */
import { errorCode, type SingleNodeEngine } from '@htkv/engine';
import type { BackupHost, BackupPort, BackupRequest, BackupResponder } from '@htkv/engine/internal';

import type { Membership } from './membership.ts';
import { clientClosed } from '../protocol/requests.ts';

export class SharedBackupPort implements BackupPort {
  readonly seat: undefined;
  responder: BackupResponder | undefined;
  host: BackupHost | undefined;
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

  /** Responds to a guest. */
  async respond(request: BackupRequest): Promise<unknown> {
    if (typeof request === 'string') return this.responder?.(request);
    try {
      await this.host?.start(request.start);
    } catch (error) {
      return { refusal: { code: errorCode(error), message: (error as Error).message } };
    }
    return this.responder?.('stats');
  }

  ask(request: BackupRequest, signal: AbortSignal): Promise<unknown> {
    return this.#membership.call({ type: 'backup', request, isSystem: false }, signal);
  }
}
