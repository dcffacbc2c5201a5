// For the other packages of exactly this version. No promise is made about these names.
export { unreachable } from '../assert.ts';
export { copyBytes, equalBytes, joinBytes, toHex, withOwnBytes } from '../bytes.ts';
export { ArgumentRangeError, ArgumentTypeError } from '../coded-error.ts';
export { crc32, crc32OfTwelve, crc32Range, crc32Units } from '../crc32.ts';
export { behindZeros } from '../crc32-shift.ts';
export { valueOutside } from '../value-outside.ts';
export { withoutControls } from '../without-controls.ts';
