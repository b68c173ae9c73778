/**
 * Names the changes that SQL asks for by verb and table, such as "INSERT INTO refunds". Literals and comments are skipped
 * as PostgreSQL's lexer skips them, so no value gets into a name. Texts have a letter for each byte.
 */
import { readable } from "./text.ts";

/** PostgreSQL truncates longer identifiers. */
const identifierBytesMax = 63;
const literal = "'";
const token =
  /\s+|--[^\r\n]*|\/\*|[Ee]'(?:[^'\\]|\\[^]|''|'[ \t\r]*\n\s*')*'?|'[^']*'?|(?:"[^"]*")+|"[^]*|\$(?:[A-Za-z_\x80-\xff][\w\x80-\xff]*)?\$|[A-Za-z_\x80-\xff][\w$\x80-\xff]*|[^]/uy;
const commentMarks = /\/\*|\*\//gu;
const identifier = /^(?:[a-z_\x80-\xff]|".*"$)/su;

/** The words between a verb and its table. */
const changeVerbs = new Map([
  ["insert", ["into"]],
  ["update", []],
  ["delete", ["from"]],
  ["merge", ["into"]],
]);
/** These are followed by a table, a procedure or a prepared statement, and only begin a statement. */
const leadingVerbs = new Set(["truncate", "copy", "call", "execute"]);

/** Block comments nest. */
function endOfComment(sql: string, from: number): number {
  commentMarks.lastIndex = from;
  for (let depth = 1; depth > 0;) {
    const mark = commentMarks.exec(sql);
    if (mark === null) return sql.length;
    depth += mark[0] === "/*" ? 1 : -1;
  }
  return commentMarks.lastIndex;
}

/** Unquoted words are in lower case, and each literal is a single quote. */
function* tokensOf(sql: string): Iterable<string> {
  for (let at = 0; at < sql.length;) {
    token.lastIndex = at;
    const [text] = token.exec(sql)!;
    at += text.length;
    if (text === "/*") at = endOfComment(sql, at);
    else if (text.length > 1 && text.startsWith("$")) {
      const end = sql.indexOf(text, at);
      at = end < 0 ? sql.length : end + text.length;
      yield literal;
    } else if (/^[Ee]?'/u.test(text)) {
      yield literal;
      // Whether the literal ends here depends on the setting standard_conforming_strings.
      if (text.startsWith("'") && text.endsWith("\\'")) return;
    } else if (text.startsWith('"')) yield text;
    else if (!/^(?:[ \t-\r]|--)/u.test(text)) yield text.replaceAll(/[A-Z]+/gu, (some) => some.toLowerCase());
  }
}

/** The tokens of each statement that the server responds to. */
export function statementsIn(sql: string): string[][] {
  const statements: string[][] = [[]];
  let depth = 0;
  for (const each of tokensOf(sql)) {
    depth += Number(each === "(") - Number(each === ")");
    if (each === ";" && depth <= 0) statements.push([]);
    else statements.at(-1)!.push(each);
  }
  return statements.filter(({ length }) => length > 0);
}

function shown(part: string): string {
  if (!part.startsWith('"')) return readable(part.slice(0, identifierBytesMax));
  const inner = readable(part.slice(1, -1).slice(0, identifierBytesMax));
  return /^[a-z_][\w$]*$/u.test(inner) && inner === inner.toLowerCase() ? inner : `"${inner}"`;
}

/** The name that begins at this token, with its schema unless that is the default one. */
function nameAt(tokens: readonly string[], from: number): { text: string; end: number } | undefined {
  if (!identifier.test(tokens[from] ?? "")) return undefined;
  const parts = [shown(tokens[from]!)];
  let end = from + 1;
  for (; parts.length < 3 && tokens[end] === "." && identifier.test(tokens[end + 1] ?? ""); end += 2)
    parts.push(shown(tokens[end + 1]!));
  return { text: (parts.at(-2) === "public" ? parts.slice(-1) : parts.slice(-2)).join("."), end };
}

/** A change begins its statement, a part of its WITH, or the query after that. FOR UPDATE and DO UPDATE do not. */
function changeAt(tokens: readonly string[], at: number): string | undefined {
  const verb = tokens[at]!;
  const links = changeVerbs.get(verb) ?? (at === 0 && leadingVerbs.has(verb) ? [] : undefined);
  if (links === undefined || (at > 0 && tokens[at - 1] !== "(" && tokens[at - 1] !== ")")) return undefined;
  if (links.some((link) => tokens[at + 1] !== link)) return undefined;
  let from = at + 1 + links.length;
  while (tokens[from] === "table" || tokens[from] === "only") from += 1;
  const table = nameAt(tokens, from);
  return table && `${[verb, ...links].join(" ").toUpperCase()} ${table.text}`;
}

function callsIn(tokens: readonly string[], harmless: ReadonlySet<string>): string[] {
  return tokens.flatMap((_, at) => {
    const name = tokens[at - 1] === "." ? undefined : nameAt(tokens, at);
    return name && tokens[name.end] === "(" && !harmless.has(name.text) ? `SELECT ${name.text}` : [];
  });
}

/**
 * `verb` is that of the statement's tag. A query without a change is named after its functions, except the `harmless`
 * ones. Any other statement has only its verb.
 */
export function namesOf(verb: string, tokens: readonly string[], harmless: ReadonlySet<string>): string[] {
  const changes = tokens.flatMap((_, at) => changeAt(tokens, at) ?? []);
  const names = changes.length === 0 && verb === "SELECT" ? callsIn(tokens, harmless) : changes;
  return names.length === 0 ? [verb] : names;
}
