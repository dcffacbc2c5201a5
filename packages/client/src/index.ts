export { HttpStore } from './store/http-store.ts';
export type { HttpStoreOptions, ServerStats } from './store/http-store.ts';
