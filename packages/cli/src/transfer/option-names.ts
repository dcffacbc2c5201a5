/** The options of `import`, for the messages of the parsers. */
import type { OptionNames } from '@htkv/transfer/internal';

export const OPTION_NAMES: OptionNames = {
  form: '--from',
  formOf: (form) => `--from ${form}`,
  key: '--key',
  value: '--value',
  charset: '--charset',
  jsonValues: '--json-values',
};
