/**
 * A count with its noun, such as `2 entries imported` or `1 entry imported`. `things` begins with the plural
 * noun.
 */
export function counted(count: number | string, things: string): string {
  const isOne = count === 1 || count === '1';
  return `${count} ${isOne ? things.replace(/^\w+/, singular) : things}`;
}

function singular(noun: string): string {
  return noun === 'entries' ? 'entry' : noun.replace(/(?<=ss)es$|s$/, '');
}
