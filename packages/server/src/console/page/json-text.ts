/** Changes the layout of JSON and nothing else: parsing and printing would round long numbers, and reorder or drop members. */

/** A string, an empty object or array, a sign of structure, or a number or literal. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\}|\[\]|[{}[\],:]|[^\s"{}[\],:]+/g;
/** Deeper levels are not indented further, so that the text grows linearly. */
const DEPTH_MAX = 32;

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Whether the text is JSON without whitespace outside of strings. */
export function isCompact(text: string): boolean {
  return isJson(text) && compacted(text) === text;
}

export function compacted(json: string): string {
  return json.match(TOKEN)?.join('') ?? '';
}

export function indented(compact: string): string {
  let depth = 0;
  const newLine = (step: number): string => `\n${'  '.repeat(Math.min((depth += step), DEPTH_MAX))}`;
  return compact.replaceAll(TOKEN, (token) => {
    if (token === '{' || token === '[') return token + newLine(1);
    if (token === '}' || token === ']') return newLine(-1) + token;
    if (token === ',') return token + newLine(0);
    return token === ':' ? ': ' : token;
  });
}
