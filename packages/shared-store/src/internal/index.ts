// For `open` and the command line of exactly this version. No promise is made about these names.
export { isShared } from '../member/socket-link.ts';
export { Membership } from '../member/membership.ts';
export { openReadOnly } from '../member/open-shared.ts';
export { LinkedStore } from '../member/shared-store.ts';
export { SharedBackupPort } from '../member/backup-port.ts';
export { OtherProtocol } from '../protocol/requests.ts';
