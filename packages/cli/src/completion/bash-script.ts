/** Completion for bash: functions that find the command among the words, and offer what can follow. */
import { pathsOf, type CompletedCommand, type ValueKind } from './command-tree.ts';

export function bashScript(program: CompletedCommand): string {
  const followers = [...pathsOf(program)].map(([path, { commands, options, values = [] }]) => {
    const flags = options.flatMap(({ long, short }) => (short === undefined ? [long] : [long, short]));
    const kinds = values.map((value) => `'${wordsOf(value)}'`).join(' ');
    const names = commands.map(({ name }) => name).join(' ');
    return `    '${path.join(' ')}') commands='${names}' options='${flags.join(' ')}' values=(${kinds}) ;;`;
  });
  const values = [...pathsOf(program)].flatMap(([path, { options }]) =>
    options
      .filter(({ takesValue }) => takesValue)
      .map(({ long, short, value = 'nothing' }) => {
        const names = [long, ...(short === undefined ? [] : [short])];
        const cases = names.map((name) => `'${path.join(' ')} ${name}'`).join(' | ');
        return `    ${cases}) value='${wordsOf(value)}' ;;`;
      }),
  );
  return `# Completion of htkvctl for bash. Try it: source <(htkvctl completion bash)

# What can follow the command $1.
_htkvctl_command() {
  commands='' options='' values=()
  case "$1" in
${followers.join('\n')}
  esac
}

# What the option $2 of the command $1 takes; empty if it takes nothing.
_htkvctl_option() {
  value=''
  case "$1 $2" in
${values.join('\n')}
  esac
}

_htkvctl() {
  local current="\${COMP_WORDS[COMP_CWORD]}" path='' value='' commands options values word index position=0
  COMPREPLY=()
  _htkvctl_command ''
  for ((index = 1; index < COMP_CWORD; index++)); do
    word="\${COMP_WORDS[index]}"
    if [[ $word == '=' ]]; then continue; fi
    if [[ -n $value ]]; then value=''
    elif [[ $word == -* ]]; then _htkvctl_option "$path" "$word"
    elif [[ " $commands " == *" $word "* ]]; then
      path="\${path:+$path }$word"
      position=0
      _htkvctl_command "$path"
    else ((position += 1)); fi
  done
  if [[ $current == '=' ]]; then current=''; fi
  if [[ -z $value && $current == -* ]]; then value="words $options"
  elif [[ -z $value && -n $commands ]]; then value="words $commands"; fi
  if [[ -z $value ]]; then value="\${values[position]}"; fi
  case "$value" in
    file) ;;
    directory) compopt +o default -o dirnames 2>/dev/null ;;
    words*) COMPREPLY=($(compgen -W "\${value#words}" -- "$current")) ;;
    *) compopt +o default 2>/dev/null ;;
  esac
}
complete -o default -F _htkvctl htkvctl
`;
}

function wordsOf(value: ValueKind): string {
  return typeof value === 'string' ? value : `words ${value.join(' ')}`;
}
