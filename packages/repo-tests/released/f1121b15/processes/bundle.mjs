/** Wrote `open.mjs.gz` and `server.mjs.gz` with f1121b15: its built `open` and its server, each as one module. It never overwrites them. */
import { loadFifth } from '../lib/earlier.mjs';

// The console's files are not bundled.
const WITHOUT_CONSOLE = String.raw`plugins: [{ name: 'no-console', transform: (code) => code.replaceAll(/import\.meta\.resolve\([^)]*\)/g, 'import.meta.url') }],`;
const AS_SERVER = { "'@htkv/open'": "'@htkv/server'", "'open.mjs.gz'": "'server.mjs.gz'", "platform: 'node',": `platform: 'node', ${WITHOUT_CONSOLE}` };

await loadFifth(import.meta.url, 'processes/bundle.mjs', process.argv[2] === 'server' ? AS_SERVER : {});
