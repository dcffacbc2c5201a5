// For the command line of exactly this version. No promise is made about these names.
export type { ConsoleMode } from '../base/private-console.ts';
export { serveConsole } from '../serve/serve-console.ts';
