export { runServer } from './program/run-server.ts';
export type { Surroundings } from './program/surroundings.ts';
export type { Environment } from './program/variables.ts';
export { serveStore } from './serve/serve-store.ts';
export type { KvServer, LogLevel, ServerLimits, ServerOptions } from './base/server-options.ts';
export type { ServedStore } from './base/served-store.ts';
