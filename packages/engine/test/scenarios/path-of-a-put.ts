/** Prints, by file, the functions of the packages that warm puts run on the calling thread. Its argument is the data directory. */
import { Session } from 'node:inspector/promises';
import { argv, stdout } from 'node:process';
import { systemTime } from '@htkv/development/real-time';
import { nodeEnvironment, SingleNodeEngine } from '@htkv/engine';

const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.startPreciseCoverage', { callCount: true });

/** What has run between the last call and this one. */
async function takeFunctions(): Promise<string[][]> {
  const { result } = await session.post('Profiler.takePreciseCoverage');
  return result
    .filter(({ url }) => /\/packages\/\w+\/src\//.test(url))
    .map(({ functions }) => functions.filter(({ ranges }) => ranges[0]!.count > 0))
    .filter((functions) => functions.length > 0)
    .map((functions) => functions.map(({ functionName }) => functionName));
}

let now = systemTime();
// Without the timers of background tasks, which would run at any moment.
const engine = SingleNodeEngine.openSync(
  { dataDir: argv[2]!, fsyncIntervalMs: 60_000 },
  { ...nodeEnvironment(), systemTime: () => now, whenever: () => () => undefined },
);

// The clock stands still: the first write of a millisecond also does what is due.
for (let count = 0; count < 10; count += 1) engine.putSync('key', 'value');
void takeFunctions();
engine.putSync('key', 'value');
const putSync = await takeFunctions();

// Each of these is the first write of its millisecond, as an awaited put mostly is.
const put = (): Promise<unknown> => {
  now += 1;
  return engine.put('key', 'value');
};
while (engine.stats().commitThread.state !== 'running') await put();
for (let count = 0; count < 10; count += 1) await put();
void takeFunctions();
await put();
const awaitedPut = await takeFunctions();
engine.closeSync();

stdout.write(JSON.stringify({ putSync, awaitedPut }));
