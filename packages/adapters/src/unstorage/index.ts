export type { StoreOrDatabase } from '../base/store-of.ts';
export type { DirectoryDriverOptions, DriverOptions, ItemOptions } from './driver-options.ts';
export type { DirectoryDriver, DriverItem, DriverMeta, DriverWatcher, HtkvDriver } from './htkv-driver.ts';
export { htkvDriver } from './htkv-driver.ts';
// oxlint-disable-next-line import/no-default-export -- Nitro takes the default export of a configured driver.
export { htkvDriver as default } from './htkv-driver.ts';
