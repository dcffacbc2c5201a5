/** The context of the log layer: everything that it takes to append records and to commit them. */
import type { IndexContext } from '../index/index-context.ts';
import { StoreSpace } from '../space/store-space.ts';
import { HybridLog } from './hybrid-log.ts';
import { LogGuard } from './log-guard.ts';
import { RecordWriter } from './record-writer.ts';

export interface LogContext extends IndexContext {
  readonly space: StoreSpace;
  readonly log: HybridLog;
  readonly guard: LogGuard;
  readonly writer: RecordWriter;
}

export function logContext(below: IndexContext): LogContext {
  const space = new StoreSpace(below);
  const log = new HybridLog(below, space);
  return { ...below, space, log, guard: new LogGuard(below, space, log), writer: new RecordWriter(below) };
}
