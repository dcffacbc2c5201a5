/** Runs `program.ts` with the checkout. */
import '../lib/earlier.mjs';

await import('./program.ts').catch((error) => {
  console.log(`FAIL the program does not load: ${error.stack}\n0 passed, 1 failed`);
  process.exit(1);
});
