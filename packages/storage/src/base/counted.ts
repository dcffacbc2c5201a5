/** A count with its noun, such as `1 byte` or `2 bytes`. */
export function counted(count: number, noun: 'bytes' | 'keys' | 'records'): string {
  return `${count} ${count === 1 ? noun.slice(0, -1) : noun}`;
}
