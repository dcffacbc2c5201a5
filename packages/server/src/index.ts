export { runServer } from './program/run-server.ts';
export type { Surroundings } from './program/surroundings.ts';
export type { Environment } from './program/variables.ts';
export { serveStore } from './serve-store.ts';
export type { KvServer, LogLevel, ServerLimits, ServerOptions } from './server-options.ts';
export type { ServedStore } from './served-store.ts';
