/** Names of the first release that the store itself no longer uses. */
import type { DurabilityOption, ExpiryOptions } from '../input/write-options.ts';

/** An alias of {@link ExpiryOptions}, kept for compatibility. */
export interface DeadlineOptions extends DurabilityOption, ExpiryOptions {}
