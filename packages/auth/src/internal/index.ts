export { keysOfRevocation, keysOfValidity } from '../api-keys/key-epoch.ts';
export { hasHadUsers, markIfHasUsers, mayHaveHadUsers } from '../records/had-users.ts';
export { endDoubtfulAccess } from '../service/after-loss.ts';
export { authenticateAtReplica } from '../service/replica-check.ts';
