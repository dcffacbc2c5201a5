/** Names of the first release that the store itself no longer uses. */
import type { DurabilityOption, ExpiryOptions } from '../input/write-options.ts';

/** The released name of {@link ExpiryOptions}. */
export interface DeadlineOptions extends DurabilityOption, ExpiryOptions {}
