/** Words that people use for commands of other names: some stand for the command, others are only answered with it. */

/** Commands of other stores and shells that mean exactly the same. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['set', 'put'],
  ['del', 'delete'],
  ['rm', 'delete'],
  ['ls', 'list'],
  ['cat', 'get'],
]);

const MEANT: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'apikey create': ['token', 'tokens'],
    check: ['fsck', 'verify', 'validate', 'doctor'],
    compact: ['vacuum', 'gc', 'cleanup'],
    count: ['size', 'len', 'dbsize', 'wc'],
    export: ['dump', 'save'],
    has: ['exists', 'exist', 'contains'],
    import: ['load', 'migrate'],
    inspect: ['show', 'describe', 'debug'],
    list: ['find', 'search', 'grep', 'query', 'all', 'entries', 'dir'],
    salvage: ['repair', 'recover', 'fix', 'rescue'],
    stats: ['info', 'status'],
    'user add': ['adduser', 'useradd'],
    'user list': ['users'],
    'user passwd': ['passwd', 'password'],
    watch: ['tail', 'follow', 'subscribe', 'monitor'],
  }).flatMap(([command, words]) => words.map((word) => [word, command] as const)),
);

/** Options before the command that have an argument. */
const TAKE_ARGUMENT: ReadonlySet<string> = new Set(['-d', '--data-dir', '--url', '--token']);

/** The place of the command among the arguments: the first that is neither an option nor an option's argument. */
export function commandPlace(argv: readonly string[]): number | undefined {
  for (let index = 0; index < argv.length; index += 1) {
    const word = argv[index]!;
    if (TAKE_ARGUMENT.has(word)) index += 1;
    else if (!word.startsWith('-')) return index;
  }
  return undefined;
}

/** The arguments with the name of the command in place of a synonym, also behind `help`. */
export function withCommandName(argv: readonly string[]): readonly string[] {
  const first = commandPlace(argv);
  if (first === undefined) return argv;
  const place = argv[first] === 'help' ? first + 1 : first;
  const name = SYNONYMS.get(argv[place] ?? '');
  return name === undefined ? argv : argv.with(place, name);
}

/** The command that is probably meant by a word that is none. */
export function meantBy(word: string): string | undefined {
  return MEANT.get(word.toLowerCase());
}
