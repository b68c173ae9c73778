/** Reads the doc comments of a table in the source. It relies on the formatter, which indents each entry by two spaces. */
import { textOfFile } from "../guides/guide.ts";

/** By "entry", and by "entry field" for the fields of an entry. */
export type Comments = ReadonlyMap<string, string>;

const entries = /^(?: +\/\*\*((?:(?!\*\/)[^])*)\*\/\n)?( {2}| {4})"?([\w.-]+)"?[:,]/gm;

/** On one line, with addresses as code, and without pointers to other source files. */
const asProse = (comment: string): string =>
  comment
    .replaceAll(/\s*\n\s*\*?\s*/g, " ")
    .replaceAll(/ \(\.[\w./-]+\.ts\)|See \.[\w./-]+\.ts\./g, "")
    .replaceAll(/https?:\/\/[\w:]+/g, "`$&`")
    .trim();

/** `table` is a pattern for the names of constants at the top of the file. */
export function readComments(file: string, table: string): Comments {
  const tables = new RegExp(String.raw`^(?:export )?const ${table}\b.*[{[]\n[^]*?^[}\]]`, "gm");
  const source = textOfFile(file).match(tables)?.join("\n") ?? "";
  const comments = new Map<string, string>();
  let entry = "";
  for (const [, comment, indent, name] of source.matchAll(entries)) {
    const isField = indent!.length > 2;
    if (!isField) entry = name!;
    if (comment !== undefined) comments.set(isField ? `${entry} ${name}` : entry, asProse(comment));
  }
  return comments;
}

export function requireComment(comments: Comments, name: string): string {
  const comment = comments.get(name);
  if (!comment) throw new Error(`The reference cannot say what "${name}" means: give it a doc comment.`);
  return comment;
}
