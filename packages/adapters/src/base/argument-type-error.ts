/** An argument of the wrong type, with the code that the store's own calls give it. */
export function argumentTypeError(message: string): TypeError & { readonly code: 'VALIDATION_TYPE' } {
  return Object.assign(new TypeError(message), { code: 'VALIDATION_TYPE' } as const);
}
