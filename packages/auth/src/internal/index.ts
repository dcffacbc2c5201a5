export { endDoubtfulAccess, mayHaveHadUsers } from '../service/after-loss.ts';
