/** A node as a process of its own: opens a store with the options in its argument, and makes the calls that its parent sends. */
import { ClusterStore, type ClusterOptions } from '@htkv/cluster';
import { FileObjects } from '@htkv/development/file-objects';
import { peakResidentBytes } from '@htkv/development/peak-memory';
import { errorCode } from '@htkv/engine';
import { TieredStore } from '@htkv/tiering';

export interface NodeOptions extends ClusterOptions {
  /** The directory of a cold tier that moves every long value, and keeps no garbage. */
  readonly bucket?: string | undefined;
  /** The URL of a module with the `ClusterStore` of another release. */
  readonly release?: string | undefined;
}

export interface Call {
  readonly id: number;
  readonly method: 'getEntry' | 'commit' | 'nodes' | 'count' | 'stats' | 'peakBytes' | 'getMany';
  readonly words: readonly unknown[];
}

export interface Failure {
  readonly code: string | undefined;
  readonly message: string;
}

export type Report =
  | { readonly id: number; readonly result?: unknown; readonly failure?: Failure }
  | { readonly event: 'open' }
  | { readonly event: 'step' }
  | { readonly event: 'wait'; readonly reason: string }
  | { readonly event: 'end'; readonly failure: Failure };

function send(report: Report): Promise<unknown> {
  return new Promise((resolve) => process.send!(report, resolve));
}

function failureOf(error: unknown): Failure {
  return { code: errorCode(error), message: String(error) };
}

async function serve(): Promise<Error> {
  const { bucket, release, ...options } = JSON.parse(process.argv[2]!) as NodeOptions;
  const cluster = (release === undefined ? { ClusterStore } : await import(release)) as {
    ClusterStore: typeof ClusterStore;
  };
  const store = await cluster.ClusterStore.open({
    ...options,
    onWait: (reason) => void send({ event: 'wait', reason }),
    onWarning: () => {},
  });
  if (bucket !== undefined) {
    await TieredStore.open(store, {
      objects: new FileObjects(bucket),
      intervalMs: 200,
      migrationAgeMs: 0,
      keepGarbageMs: 0,
      eraseWithinMs: 0,
      objectBytes: 2 ** 20,
      cacheBytes: 0,
      onStep: (name) => void (name.includes('claim') || send({ event: 'step' })),
      onFailure: () => {},
    });
  }
  const make = async ({ method, words }: Call): Promise<unknown> =>
    method === 'peakBytes' ? peakResidentBytes() : Reflect.apply(store[method], store, words);
  process.on('message', (call: Call) => {
    void make(call).then(
      (result) => send({ id: call.id, result }),
      (error: unknown) => send({ id: call.id, failure: failureOf(error) }),
    );
  });
  await send({ event: 'open' });
  return store.ended;
}

process.on('disconnect', () => process.exit(1));
await send({ event: 'end', failure: failureOf(await serve().catch((error: unknown) => error)) });
process.exit(1);
