/**
 * Lets users convert the published ES modules to CommonJS. Rolldown gives bundled CommonJS dependencies a `require` function
 * created from `import.meta.url`, which esbuild leaves undefined in CommonJS output.
 */
import type { Plugin } from 'rolldown';

export const portableRequire: Plugin = {
  name: 'portable-require',
  renderChunk: (chunk) => ({
    code: chunk.replaceAll('createRequire(import.meta.url)', 'createRequire(import.meta.url ?? __filename)'),
    map: null,
  }),
};
