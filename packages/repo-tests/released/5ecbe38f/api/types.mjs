/** Compiles `program.ts`, and compares each export of `surface.json` with its released type, by the rules of the third release. */
import { loadThird } from '../lib/earlier.mjs';

await loadThird(import.meta.url, 'api/types.mjs', {
  "paths['hightower-kv/engine']": "paths['hightower-kv/open']",
  // As for the fourth release.
  '^(?:Access|': '^(?:Access|BackupKeys|BackupLocation|RestorePoint|',
  'text.replace(HANDED_BACK, ofCheckout)': `$&.replace('Pick<ContinuousBackup', "Pick<import('@checkout/backup').ContinuousBackup")`,
});
