/** Completion for zsh: one function for each command, with the texts of its help. */
import { pathsOf, type CompletedCommand, type CompletedOption, type ValueKind } from './command-tree.ts';

export function zshScript(program: CompletedCommand): string {
  const functions = [...pathsOf(program)].map(([path, command]) => functionOf(path, command));
  return `#compdef htkvctl
# Completion of htkvctl for zsh. Save it as _htkvctl in a directory of $fpath, or try it: source <(htkvctl completion zsh)
${functions.join('\n')}
# The first completion runs this file as the function itself.
if [[ \${funcstack[1]} == _htkvctl ]]; then _htkvctl "$@"; else compdef _htkvctl htkvctl; fi
`;
}

function functionOf(path: readonly string[], command: CompletedCommand): string {
  const { commands, options, values = [] } = command;
  const specs = options.flatMap(optionSpecs).map((spec) => `    ${spec} \\`);
  if (commands.length === 0) {
    const places = values.map((value, index) => `    ${quoted(`${index + 1}:value:${actionOf(value)}`)} \\`);
    return `${nameOf(path)}() {\n  _arguments -s \\\n${[...specs, ...places].join('\n')}\n    && return\n}`;
  }
  const described = commands.map(
    ({ name, description }) => `    ${quoted(`${name}:${colonFree(description)}`)}`,
  );
  const cases = commands.map(({ name }) => `      ${name}) ${nameOf([...path, name])} ;;`);
  return `${nameOf(path)}() {
  local curcontext="$curcontext" state line
  typeset -A opt_args
  local -a commands
  commands=(
${described.join('\n')}
  )
  _arguments -C \\
${specs.join('\n')}
    '1:command:->command' '*::argument:->argument'
  case $state in
    command) _describe command commands ;;
    argument) case $words[1] in
${cases.join('\n')}
    esac ;;
  esac
}`;
}

function nameOf(path: readonly string[]): string {
  return ['_htkvctl', ...path.map((name) => name.replaceAll('-', '_'))].join('_');
}

/** The zsh specs of an option: one for each spelling, mutually exclusive. */
function optionSpecs({ long, short, description, takesValue, value = 'nothing' }: CompletedOption): string[] {
  const text = description.replaceAll(/[[\]\\]/g, '\\$&').replaceAll(':', '\\:');
  const rest = `[${text}]${takesValue ? `:value:${actionOf(value)}` : ''}`;
  if (short === undefined) return [quoted(`${long}${rest}`)];
  return [long, short].map((name) => quoted(`(${long} ${short})${name}${rest}`));
}

function actionOf(value: ValueKind): string {
  if (value === 'file') return '_files';
  if (value === 'directory') return '_files -/';
  return value === 'nothing' ? ' ' : `(${value.join(' ')})`;
}

function colonFree(text: string): string {
  return text.replaceAll(':', '\\:');
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
