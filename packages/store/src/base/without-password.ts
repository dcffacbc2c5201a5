/** Keeps the passwords of URLs out of messages. */

/**
 * Also matches a URL that cannot be parsed, or that was resolved as a path and has lost a slash. A password with spaces is told
 * from a port and the text after it by its first characters.
 */
const PASSWORD = /([a-z\d]:[/\\]{1,2}[^\s:/\\]*):(?:\S*|(?!\d+\W)[^/\n]*)@/gi;
/** No route takes a secret in its query, but a user may put one there. */
const IN_QUERY = /([?&][\w-]*(?:pass|secret|token)[\w-]*=)[^\s&]*/gi;

/** `text` with `***` for the password of each URL in it. */
export function withoutPassword(text: string): string {
  return text.replaceAll(PASSWORD, '$1:***@').replaceAll(IN_QUERY, '$1***');
}
