/** Compiles `program.ts`, and compares each export of `surface.json` with its released type, by the rules of the third release. */
import { loadThird } from '../lib/earlier.mjs';

await loadThird(import.meta.url, 'api/types.mjs', {
  // Programs also construct values of these types.
  '^(?:Access|': '^(?:Access|BackupKeys|BackupLocation|RestorePoint|',
  // The backup that a program passes to `serveStore` comes from the checkout, so its statistics may gain properties.
  'text.replace(HANDED_BACK, ofCheckout)': `$&.replace('Pick<ContinuousBackup', "Pick<import('@checkout/backup').ContinuousBackup")`,
});
