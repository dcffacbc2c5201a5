export { openShared } from './member/open-shared.ts';
export type { SharedOptions } from './member/open-shared.ts';
export type { SharedStore } from './member/shared-store.ts';
