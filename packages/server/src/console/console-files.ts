/**
 * The files of the console. When the package is published, each of these URLs is replaced by what the page needs of it: the
 * program in one piece, and the texts. In a checkout the browser gets the sources, without their types.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire, stripTypeScriptTypes } from 'node:module';

const program: URL | string = new URL('./page/console-page.ts', import.meta.url);
const style: URL | string = new URL('./page/console.css', import.meta.url);
const charts: URL | string = new URL(import.meta.resolve('uplot/dist/uPlot.iife.min.js'));
const chartStyle: URL | string = new URL(import.meta.resolve('uplot/dist/uPlot.min.css'));

/** The modules of libraries that the sources import, and the file names under which a checkout serves them. */
const LIBRARIES: ReadonlyMap<string, string> = new Map([
  ['tokenize.js', '@speed-highlight/core/tokenize'],
  ['json.js', '@speed-highlight/core/languages/json.js'],
]);

export interface ConsoleFile {
  readonly type: string;
  readonly text: string;
}

/** Undefined if there is no such file. */
export function consoleFile(name: string): ConsoleFile | undefined {
  if (name === 'style.css') return { type: 'text/css', text: `${textOf(chartStyle)}\n${textOf(style)}` };
  if (name === 'charts.js') return { type: 'text/javascript', text: inValidLanguage(textOf(charts)) };
  if (name === 'program.js') return { type: 'text/javascript', text: scriptOf(program) };
  const text = typeof program === 'string' ? undefined : moduleOfCheckout(name, program);
  return text === undefined ? undefined : { type: 'text/javascript', text };
}

export const CONSOLE_PAGE: string = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Hightower KV</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="console/style.css">
<script src="console/charts.js" defer></script>
<script src="console/program.js" type="module"></script>
<body><noscript>The console needs JavaScript.</noscript></body>
</html>
`;

/** uPlot throws while it loads if `navigator.language` is no language tag, such as `en-US@posix` under `LANG=C`. */
function inValidLanguage(script: string): string {
  const language = 'Intl.NumberFormat().resolvedOptions().locale';
  return `var uPlot = ((navigator) => {\n${script}\nreturn uPlot;\n})({ language: ${language} });`;
}

function moduleOfCheckout(name: string, entry: URL): string | undefined {
  const library = LIBRARIES.get(name);
  if (library !== undefined) {
    // `require` resolves to the CommonJS twin, which is one folder below the module.
    return readFileSync(
      createRequire(entry)
        .resolve(library)
        .replace(/(?<=dist)[/\\]node(?=[/\\])/, ''),
      'utf8',
    );
  }
  if (!/^[a-z-]+\.ts$/.test(name)) return undefined;
  const source = new URL(name, entry);
  return existsSync(source) ? scriptOf(source) : undefined;
}

function scriptOf(source: URL | string): string {
  if (typeof source === 'string') return source;
  // A browser cannot resolve the name of a package.
  return [...LIBRARIES].reduce(
    (script, [file, library]) => script.replace(`from '${library}'`, `from './${file}'`),
    stripTypeScriptTypes(textOf(source)),
  );
}

function textOf(source: URL | string): string {
  return typeof source === 'string' ? source : readFileSync(source, 'utf8');
}
