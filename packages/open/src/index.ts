export type { Database, DatabaseTransaction, OpenOptions } from './database.ts';
export { open } from './open.ts';
