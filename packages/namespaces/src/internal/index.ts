// For the command line of exactly this version. No promise is made about these names.
export { PACKAGE } from '../backing/key-layout.ts';
export { markTotals, markTotalsInFolder } from '../namespace/after-loss.ts';
