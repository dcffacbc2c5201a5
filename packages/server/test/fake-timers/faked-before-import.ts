/** A program that installs the fake timers of `node:test` before it loads the store. Its argument is a directory. */
import { mock } from 'node:test';

mock.timers.enable();
const { LOCAL_STORES, runScenario } = await import('./scenario.ts');
for (const kind of LOCAL_STORES) {
  await runScenario(kind, process.argv[2]!, {
    install: () => undefined,
    advance: (milliseconds) => mock.timers.tick(milliseconds),
    runAll: () => mock.timers.runAll(),
    restore: () => mock.timers.reset(),
  });
  mock.timers.enable();
}
