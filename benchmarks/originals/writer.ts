/** Writes random keys. As a worker thread, it does so for each message. */
import { randomBytes } from 'node:crypto';
import { parentPort, workerData } from 'node:worker_threads';

import { SingleNodeEngine, type EngineHandle } from '@htkv/engine';

export interface WriterStart {
  readonly handle: EngineHandle;
  readonly puts: number;
  readonly valueBytes: number;
}

export function randomKeys(count: number, keyBytes: number): Uint8Array[] {
  const bytes = new Uint8Array(randomBytes(count * keyBytes));
  return Array.from({ length: count }, (_, index) =>
    bytes.subarray(index * keyBytes, (index + 1) * keyBytes),
  );
}

export function putAll(
  engine: SingleNodeEngine,
  keys: readonly Uint8Array[],
  value: Uint8Array,
): Promise<void> {
  for (const key of keys) engine.putSync(key, value, { durability: 'memory' });
  return engine.flush();
}

if (parentPort !== null) {
  const { handle, puts, valueBytes } = workerData as WriterStart;
  const engine = SingleNodeEngine.attach(handle);
  const value = randomBytes(valueBytes);
  parentPort.on('message', () => {
    void putAll(engine, randomKeys(puts, 32), value).then(() => parentPort!.postMessage('done'));
  });
}
