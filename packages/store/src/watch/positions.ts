/** The positions that callers pass as `since`. They may have been text, as in a URL or the header `Last-Event-ID`. */

/** The inverse of `String(position)`. Returns anything else as it is, for the store to check. */
export function positionOf<Given>(given: Given): Given | number {
  return typeof given === 'string' && /^\d{1,16}$/.test(given) ? Number(given) : given;
}
