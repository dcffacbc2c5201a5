// The main entry point of the package `hightower-kv`.
export * from '@htkv/engine';
export type { Database, DatabaseTransaction, OpenOptions } from '../database.ts';
export { open } from '../open.ts';
