// For `open`, `htkvctl` and the tests of exactly this version. No promise is made about these names.
export { COMMIT_BYTES_MAX, ITEM_BYTES, KEY_BYTES_MAX, VALUE_BYTES_MAX, VERSION_MAX } from '../base/limits.ts';
export { FORMAT_STEPS } from '../schema/schema-sql.ts';
export { sealOf, setSeal } from '../store/copy-marks.ts';
export { openInFormat, openPostgres } from '../store/open-postgres.ts';
export { closeAtOnce, countersOf } from './of-store.ts';
