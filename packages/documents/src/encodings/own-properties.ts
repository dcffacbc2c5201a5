/** An assignment to a name of a frozen `Object.prototype` throws, or does nothing in a bundle without strict mode. */

export function defineProperty(object: object, name: string, value: unknown): void {
  Object.defineProperty(object, name, { value, enumerable: true, writable: true, configurable: true });
}
