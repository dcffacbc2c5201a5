// For the command line of exactly this version. No promise is made about these names.
export { isShared } from '../socket-link.ts';
export { Membership } from '../membership.ts';
export { LinkedStore } from '../shared-store.ts';
