export { ExitCode } from './terminal/exit-codes.ts';
export type { InputStream, Io, OutputStream } from './terminal/io.ts';
export { run } from './program/run.ts';
