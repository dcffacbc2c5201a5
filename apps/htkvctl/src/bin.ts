#!/usr/bin/env node
/** The binary: what was typed in, an exit code out. Everything else is `@htkv/cli`. */
import { readFileSync } from 'node:fs';

import { enableCompileCache } from './compile-cache.ts';

enableCompileCache();
const manifest = readFileSync(new URL('../package.json', import.meta.url), 'utf8');
const { version } = JSON.parse(manifest) as { version: string };
// Loaded only now: a Node that is too old is refused in what is published above, and could not link what this needs.
const { run } = await import('@htkv/cli');
process.exitCode = await run(process.argv.slice(2), process, version);
