/** The maintenance that the owner does for another process. */
import type { SingleNodeEngine } from '@htkv/engine';
import { repairOrder } from '@htkv/engine/internal';

import type { CompactionReply } from '../protocol/requests.ts';

export async function compact(
  engine: SingleNodeEngine,
  options: Parameters<SingleNodeEngine['runCompactionNow']>[0],
): Promise<CompactionReply> {
  const report = await engine.runCompactionNow(options);
  return { ...report, damageFacts: report.damages.map(({ code, details }) => ({ code, details })) };
}

export async function checkpoint(engine: SingleNodeEngine): ReturnType<SingleNodeEngine['checkpoint']> {
  await repairOrder(engine);
  return engine.checkpoint();
}
