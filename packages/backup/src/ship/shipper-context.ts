/** What the parts of a running backup share. */
import type { SingleNodeEngine } from '@htkv/engine';
import type { ClusterSeat, ShippingPort } from '@htkv/engine/internal';

import type { Bucket } from '../bucket/open-bucket.ts';
import type { Claim } from './claim.ts';

export type Job = 'changes' | 'snapshot' | 'upkeep' | 'tier' | 'conflict';

export interface ShipperContext {
  readonly engine: SingleNodeEngine;
  readonly port: ShippingPort;
  readonly bucket: Bucket;
  readonly claim: Claim;
  readonly keepMs: number;
  readonly prune: boolean;
  readonly seat: ClusterSeat | undefined;
  /** Gets the result of each run of a job beside the rounds: its error, or undefined. */
  readonly onResult: (job: Job, error: Error | undefined) => void;
  /** Gets what an operator should know, although shipping continues. */
  readonly onNotice: (error: Error) => void;
}
