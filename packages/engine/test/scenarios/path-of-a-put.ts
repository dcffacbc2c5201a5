/** Prints, by file, the functions of the packages that one warm `putSync` runs. Its argument is the data directory. */
import { Session } from 'node:inspector/promises';
import { argv, stdout } from 'node:process';
import { systemTime } from '@htkv/development/real-time';
import { nodeEnvironment, SingleNodeEngine } from '@htkv/engine';

const session = new Session();
session.connect();
await session.post('Profiler.enable');
await session.post('Profiler.startPreciseCoverage', { callCount: true });

// The clock stands still: the first write of a millisecond also does what is due.
const now = systemTime();
const engine = SingleNodeEngine.openSync(
  { dataDir: argv[2]!, fsyncIntervalMs: 60_000 },
  { ...nodeEnvironment(), systemTime: () => now },
);
for (let count = 0; count < 10; count += 1) engine.putSync('key', 'value');

const before = session.post('Profiler.takePreciseCoverage');
engine.putSync('key', 'value');
const [, { result }] = await Promise.all([before, session.post('Profiler.takePreciseCoverage')]);
engine.closeSync();

const files = result
  .filter(({ url }) => /\/packages\/\w+\/src\//.test(url))
  .map(({ functions }) => functions.filter(({ ranges }) => ranges[0]!.count > 0))
  .filter((functions) => functions.length > 0);
stdout.write(JSON.stringify(files.map((functions) => functions.map(({ functionName }) => functionName))));
