/** The dependencies that the components of the service share. */
import type { EnvelopeEncryptor, SecretHasher } from '@htkv/crypto';

import type { AuthStore } from '../base/auth-store.ts';
import type { Emit } from '../base/event.ts';
import type { BestEffortWrites } from '../base/best-effort-writes.ts';
import type { CheckedOptions } from '../options/auth-options.ts';
import type { StoredSecret } from '../records/stored-secret.ts';
import type { Throttle } from './throttle.ts';

export interface ServiceContext {
  readonly store: AuthStore;
  readonly hasher: SecretHasher;
  readonly encryptor: EnvelopeEncryptor;
  readonly options: CheckedOptions;
  readonly secret: StoredSecret;
  readonly throttle: Throttle;
  readonly bestEffort: BestEffortWrites;
  readonly emit: Emit;
}
