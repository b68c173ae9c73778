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
  // PostgreSQL's details of a violated constraint. A row does not name its columns.
  "Failing row contains ",
  String.raw`(?:${words})[^()\n]{0,200}\)=`,
  // --password x, requirepass x
  String.raw`(?:--[\w-]{0,30}(?:pass|${words})|requirepass|masterauth|auth-pass) +`,
  // A command as Redis and its client libraries print it.
  String.raw`["']auth["'],? `,
  String.raw`redis-cli .{0,200}?-a `,
];
const afterLead = new RegExp(`(${valueLeads.join("|")})\\S.*`, "giu");

export const mentionsPassword = (text: string): boolean => word.test(text);

const hideInUrls = (text: string): string => text.replaceAll(inUrl, `$1${hidden}@`);

const stackFrame = /^\s+(?:at .*(?:\d|\))(?: \{)?$|File ".*", line \d)/u;
const logIn = /["']auth["']/iu;
const openLead = new RegExp(
  String.raw`(?:${words})\w{0,20}["']? ?[=:] ?[|>]?$|DETAIL: +Failing row contains `,
  "iu",
);
/** The values of a statement, as Drizzle, SQLAlchemy, TypeORM and PostgreSQL list them. They may have no quotes. */
const parameters = /(\b(?:params|parameters|bindings|binds|args|arguments)["']? ?[=:] *)(?![[({]?\s*$)\S.*/iu;
/** A statement may go on at the margin for so many lines before its parameters. */
const statementLinesMax = 10;
const fromQuote = /(?:['"`]|\$[a-z_]{0,20}\$).*/iu;

/**
 * For one stream of a log, which comes in whole lines. The rest of a line goes with its password, because each language
 * ends a value in its own way. An entry is a line with the indented lines after it. Once it has announced a password, its
 * further lines end at their first quote. If the value itself is still to come, the lines that are indented deeper go whole.
 * The next list of parameters is hidden too, even at the margin.
 */
export function passwordHider(): (lines: string) => string {
  let isAnnounced = false;
  let leadIndent = Infinity;
  let linesLeftForParameters = 0;
  function hide(line: string): string {
    const indent = line.search(/\S/u);
    if (indent < 0) return line;
    if (indent > leadIndent) return line.slice(0, indent) + hidden;
    const shown = hideInUrls(line).replaceAll(afterLead, `$1${hidden}`);
    if (stackFrame.test(line)) return shown;
    // The bracket that closes a list of columns may stand at the margin.
    const wasAnnounced = isAnnounced && (indent > 0 || line.startsWith(")"));
    isAnnounced = wasAnnounced || mentionsPassword(line) || logIn.test(line);
    leadIndent = openLead.test(line) ? indent : Infinity;
    const rest = wasAnnounced ? shown.replace(fromQuote, hidden) : shown;
    if (isAnnounced) linesLeftForParameters = statementLinesMax;
    if (linesLeftForParameters === 0) return rest;
    linesLeftForParameters = parameters.test(line) ? 0 : linesLeftForParameters - 1;
    return rest.replace(parameters, `$1${hidden}`);
  }
  return (lines) => lines.split("\n").map(hide).join("\n");
}

/** For a text that is whole, such as an error. */
export const hidePasswords = (lines: string): string => passwordHider()(lines);

/** For data, which may have any format: nothing is kept after a word such as "password". */
export function cutAtPassword(data: string): string {
  const text = hideInUrls(data);
  const found = word.exec(text);
  const end = found === null ? text.length : found.index + found[0].length;
  return end === text.length ? text : `${text.slice(0, end)} ${hidden}`;
}

/** The value of a setting as it is recorded. A switch and an empty text are not passwords. */
export function hideSetting<Value>(name: string, value: Value): Value | string {
  if (typeof value === "boolean" || value === "") return value;
  if (mentionsPassword(name)) return hidden;
  return typeof value === "string" ? hideInUrls(value) : value;
}
