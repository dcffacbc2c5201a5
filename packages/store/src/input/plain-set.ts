/** The commonest command, which all layers make here so that it has one shape. */

interface PlainSet {
  type: 'set';
  key: Uint8Array;
  value: Uint8Array;
  expiresAt: number | undefined;
}

/**
 * A `set` without a condition. Nothing is checked. The literal is empty, because V8 tracks the objects of any other: once those of a
 * large batch have survived a collection, it allocates all later ones in its old generation.
 */
export function plainSet(
  key: Uint8Array,
  value: Uint8Array,
  expiresAt: number | undefined,
): Readonly<PlainSet> {
  const command = {} as PlainSet;
  command.type = 'set';
  command.key = key;
  command.value = value;
  command.expiresAt = expiresAt;
  return command;
}
