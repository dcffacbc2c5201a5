/** The clock of `freeze-data.mjs`. It starts in 2024, so every lease and retention period in the data has ended whenever the checks run. */
let skippedMs = 0;

export function backdate() {
  const elapsed = performance.now.bind(performance);
  performance.now = () => elapsed() + skippedMs;
  Date.now = () => Date.UTC(2024, 0, 1) + Math.floor(performance.now());
}

export function skip(ms) {
  skippedMs += ms;
}
