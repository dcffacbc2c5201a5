/**
 * Prints the CPU time of the test files that took the most, and of all together, so that a file that grows is seen. In CI it
 * lists every file. It fails no run: on a busy machine the same work takes longer.
 */
import type { Reporter, TestModule } from 'vitest/node';

const FILES_SHOWN = 15;

export class CpuTimeReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = modules
      .map((file) => ({ name: file.relativeModuleId, seconds: file.meta().cpuSeconds ?? 0 }))
      .toSorted((left, right) => right.seconds - left.seconds);
    const shown = process.env['CI'] === undefined ? files.slice(0, FILES_SHOWN) : files;
    const total = files.reduce((sum, { seconds }) => sum + seconds, 0);
    const rows = [...shown, { name: `all ${files.length} files`, seconds: total }];
    console.log('\n  CPU s  file');
    for (const { name, seconds } of rows) console.log(`${seconds.toFixed(1).padStart(7)}  ${name}`);
  }
}
