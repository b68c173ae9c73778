/**
 * Removes passwords from what servers send and print, before it is recorded. A password is recognised by the word in
 * front of it, or by its place in a URL. One that has neither, as in `INSERT INTO users VALUES ('ann', 'x')`, is not.
 */

export const hidden = "***";

const words = String.raw`pass(?:word|wd|phrase)|(?:require|[_-])pass\b|masterauth|_auth\b|\bpwd\b|secret`;
const word = new RegExp(words, "iu");
const inUrl = /(:\/\/[^\s:/]{0,200}:)[^\s/]{1,500}@/gu;
const valueLeads = [
  // password=x, "password": "x"
  String.raw`(?:${words})\w{0,20}[\\"']{0,3} {0,3}[=:] *`,
  // PASSWORD 'x', and INSERT INTO users (password) VALUES ('x')
  String.raw`(?:${words})[^'\n]{0,500}?[ (]E?(?='|\$[a-z_]{0,20}\$)`,
  // --password x, requirepass x
  String.raw`(?:--[\w-]{0,30}(?:pass|${words})|requirepass|masterauth|auth-pass) +`,
  // A command as Redis and its client libraries print it.
  String.raw`["']auth["'],? `,
  String.raw`redis-cli .{0,200}?-a `,
];
const afterLead = new RegExp(`(${valueLeads.join("|")})\\S.*`, "giu");

export const mentionsPassword = (text: string): boolean => word.test(text);

const hideInUrls = (text: string): string => text.replaceAll(inUrl, `$1${hidden}@`);

/** For logs and errors. The rest of the line goes too, because each language ends a value in its own way. */
export const hidePasswords = (lines: string): string =>
  hideInUrls(lines).replaceAll(afterLead, `$1${hidden}`);

/** For data, which may have any format: nothing is kept after a word such as "password". */
export function cutAtPassword(data: string): string {
  const text = hideInUrls(data);
  const found = word.exec(text);
  const end = found === null ? text.length : found.index + found[0].length;
  return end === text.length ? text : `${text.slice(0, end)} ${hidden}`;
}
