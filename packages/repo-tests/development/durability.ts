/** For `*Sync` writes that a test needs to be pending: a crash or a full device can still undo them. */
export const AT_MEMORY = { durability: 'memory' } as const;
