export { keysOfRevocation, keysOfValidity } from '../api-keys/key-epoch.ts';
export { endDoubtfulAccess, mayHaveHadUsers } from '../service/after-loss.ts';
