/** Colours on a terminal, none anywhere else; `NO_COLOR` and `FORCE_COLOR` are respected. */
import { styleText } from 'node:util';

import type { OutputStream } from './io.ts';

/** The text styles for a stream. */
export interface Style {
  readonly heading: (text: string) => string;
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly dim: (text: string) => string;
}

/** The styles for `stream`. `isPlain` overrides everything else. */
export function styleOf(stream: OutputStream, isPlain: boolean): Style {
  const styled = (format: Parameters<typeof styleText>[0]) => (text: string) =>
    isPlain ? text : styleText(format, text, { stream: stream as NodeJS.WriteStream });
  return { heading: styled('bold'), good: styled('green'), bad: styled('red'), dim: styled('dim') };
}
