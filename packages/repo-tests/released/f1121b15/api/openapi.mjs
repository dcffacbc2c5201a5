/** Nothing that `openapi.json` has is gone, by the rules of the second release. */
import { runBeside } from '../lib/earlier.mjs';

await runBeside(import.meta.url, 'api/openapi.mjs');
