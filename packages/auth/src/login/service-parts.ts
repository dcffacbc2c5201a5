/** The dependencies that the parts of the service share. */
import type { EnvelopeEncryptor, SecretHasher } from '@htkv/crypto';

import type { AuthStore } from '../base/auth-store.ts';
import type { Tell } from '../base/event.ts';
import type { Notes } from '../base/notes.ts';
import type { CheckedOptions } from '../options/auth-options.ts';
import type { StoredSecret } from '../records/stored-secret.ts';
import type { Throttle } from './throttle.ts';

export interface ServiceParts {
  readonly store: AuthStore;
  readonly hasher: SecretHasher;
  readonly encryptor: EnvelopeEncryptor;
  readonly options: CheckedOptions;
  readonly secret: StoredSecret;
  readonly throttle: Throttle;
  readonly notes: Notes;
  readonly tell: Tell;
}
