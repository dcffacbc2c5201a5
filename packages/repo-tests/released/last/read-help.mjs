/** What `htkvctl --help` says of every command: arguments, options, their choices. */
import { htkvctl } from '../lib/htkvctl.mjs';

/** Entries of a list in a help text: the line that begins one, and its words as one text. */
function listed(text, heading) {
  const lines = text.split('\n');
  const start = lines.indexOf(`${heading}:`);
  if (start < 0) return [];
  const entries = [];
  for (const line of lines.slice(start + 1)) {
    if (line.trim() === '') break;
    if (/^ {2}\S/.test(line)) entries.push(line.trim());
    else entries.push(`${entries.pop()} ${line.trim()}`);
  }
  return entries;
}

export async function readHelp(words = []) {
  const { out } = await htkvctl([...words, '--help']);
  const text = out.toString();
  const commands = {};
  const options = {};
  for (const entry of listed(text, 'Options')) {
    const { short, long, value } = /^(?:(?<short>-\w), )?(?<long>--[\w-]+)(?: (?<value>[<[][^>\]]+[>\]]))?/.exec(entry).groups;
    const choices = /choices: ([^)]*)/.exec(entry)?.[1];
    options[long] = { ...(short ? { short } : {}), ...(value ? { value } : {}), ...(choices ? { choices } : {}) };
  }
  const choices = {};
  for (const entry of listed(text, 'Arguments')) {
    const found = /^(\S+) .*choices: ([^)]*)/.exec(entry);
    if (found !== null) choices[found[1]] = found[2];
  }
  const usage = /^Usage: htkvctl ?(.*)$/m.exec(text)[1];
  commands[words.join(' ')] = { arguments: (usage.match(/[<[][^>\]]+[>\]]/g) ?? []).filter((word) => !['[options]', '[command]'].includes(word)), choices, options };
  for (const entry of listed(text, 'Commands')) {
    const name = /^[\w-]+/.exec(entry)[0];
    if (name !== 'help') Object.assign(commands, await readHelp([...words, name]));
  }
  return commands;
}
