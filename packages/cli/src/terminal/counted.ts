/** `things` behind their number, such as `2 entries imported` or `1 entry imported`. Their name comes first, in the plural. */
export function counted(count: number | string, things: string): string {
  const isOne = count === 1 || count === '1';
  return `${count} ${isOne ? things.replace(/^entries\b/, 'entry').replace(/^(\w+)s\b/, '$1') : things}`;
}
