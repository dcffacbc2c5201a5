/** JSON in colours. The library only splits the text, so no part of a value is read as HTML. */
import json from '@speed-highlight/core/languages/json.js';
import { tokenizeWith } from '@speed-highlight/core/tokenize';

import { element } from './elements.ts';

/** The grammar takes quadratic time in the length of a word, so longer lines stay plain. */
const LINE_LENGTH_MAX = 1000;

export function highlighted(text: string): DocumentFragment {
  const parts = document.createDocumentFragment();
  const add = (part: string, type?: string): void => {
    if (part !== '')
      parts.append(type === undefined ? part : element('span', { className: `token-${type}` }, part));
  };
  for (const line of text.split(/(?<=\n)/)) {
    if (line.length > LINE_LENGTH_MAX) add(line);
    else tokenizeWith(line, json, add);
  }
  return parts;
}
