/** Stops the clock of a worker thread; see `virtual-time.ts`. */
performance.now = () => 0;
