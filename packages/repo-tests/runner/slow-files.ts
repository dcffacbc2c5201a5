/**
 * The slowest test files that are not named `*.costly.*`. The default run skips them to stay under five
 * minutes on two cores. CI runs them and, unlike the costly files, so does the Windows release gate.
 */
export const SLOW_FILES: readonly string[] = [
  'backup/test/{deployments,prefix-targets}',
  'cli/test/{damage,folder-damage}.sweep',
  'cli/test/commands/{check-in-use,values-that-go}',
  'cluster/test/{lost-keys,repair,simulation/simulation.sweep}',
  'coordination/test/model/locks',
  'engine/test/full-device/{real-device,room}',
  'engine/test/scenarios/one-path',
  'htkv-server/test/scenarios/damage',
  'server/test/cluster/async-writes',
  'server/test/combinations/combinations',
  'server/test/fake-timers/fake-timers.isolated',
  'server/test/layers/{borrowed-bytes,collection-model,documents,namespaces}',
  'sharding/test/{store-suite,watch/watch}',
  'storage/test/checkpoint/crash.sweep',
  'storage/test/index/{cache/read-cache,ordered/order-model,ordered/order-overflow,walk/live-marks}',
].map((pattern) => `{packages,apps}/${pattern}.test.ts`);
