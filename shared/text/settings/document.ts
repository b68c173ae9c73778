/**
 * Parses YAML into plain values with their lines. A file may come from anywhere, so its size and its aliases are
 * limited.
 */
import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  visit,
  type YAMLError,
  type YAMLMap,
} from "yaml";
import { LookAlikes } from "../look-alikes.ts";
import { matchName } from "../names.ts";
import { type Path, ScenarioError } from "./problem.ts";

const lengthMax = 1024 * 1024;
/** For a scenario with a plan, which may list all requests of an experiment. */
export const plannedLengthMax = 4 * lengthMax;
/** Most values that aliases may expand to. */
const aliasesMax = 1_000;

export interface ParsedText {
  readonly source: unknown;
  /** The line where the value at this path begins, or where it would be; from 1. */
  lineOf(path: Path): number;
  /** The exact text at this path: `007`, which YAML reads as 7. Null when there is no single value. */
  writtenAt(path: Path): string | null;
}

/** Throws ScenarioError. */
export function parseText(text: string, file: string): ParsedText {
  const limit = /^planned:/m.test(text) ? plannedLengthMax : lengthMax;
  if (text.length > limit) {
    throw new ScenarioError(
      file,
      null,
      `the file is larger than ${limit / lengthMax} MiB, which is the limit for a scenario`,
    );
  }
  const counter = new LineCounter();
  const lineAt = (offset: number) => counter.linePos(offset).line;
  const document = guarded(file, () =>
    parseDocument(text, { lineCounter: counter, prettyErrors: false, uniqueKeys: false, stringKeys: true }),
  );
  const error = document.errors[0] ?? document.warnings[0];
  if (error !== undefined) {
    const line = lineAt(error.pos[0]);
    const written = text.split("\n")[line - 1];
    const known = spaceProblem(written) ?? fenceProblem(written) ?? yamlProblem(error);
    if (known !== null) throw new ScenarioError(file, line, known);
    const problem = withAdvice(error.message.split("\n")[0]!);
    throw new ScenarioError(file, line, `this is not well-formed YAML: ${problem}`, "syntax");
  }
  guarded(file, () => checkNodes(document, text, file, lineAt));
  const source: unknown = guarded(file, () => document.toJS({ maxAliasCount: aliasesMax }) as unknown);
  return {
    source,
    lineOf: (path) => lineAt(locate(document, path).offset),
    writtenAt: (path) => {
      const { node, isWhole } = locate(document, path);
      return isWhole && isScalar(node) ? (node.source ?? null) : null;
    },
  };
}

function guarded<Result>(file: string, act: () => Result): Result {
  try {
    return act();
  } catch (error) {
    if (error instanceof ScenarioError) throw error;
    if (error instanceof ReferenceError) {
      throw new ScenarioError(
        file,
        null,
        "its aliases (*name) expand to too much data: write out their values",
      );
    }
    // The only other possible error is a stack overflow.
    if (error instanceof RangeError) throw new ScenarioError(file, null, "it is nested too deeply");
    throw error;
  }
}

/** Word processors and web pages use special spaces. YAML treats them as letters. */
function spaceProblem(line = ""): string | null {
  const [found] = /[\u00A0\u2000-\u200B\u202F\u3000]/.exec(line) ?? [];
  if (found === undefined) return null;
  const code = found.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
  return `this line holds a special space (U+${code}): write a plain one`;
}

/** A scenario that was copied from a chat or a README may come with the marks around it. */
const fenceProblem = (line = ""): string | null =>
  line.startsWith("```")
    ? "this line is the fence of a Markdown code block: delete the lines with ```"
    : null;

function yamlProblem({ code, message }: YAMLError): string | null {
  switch (code) {
    case "TAB_AS_INDENT":
      return "a tab is used for indentation: use spaces";
    case "MULTIPLE_DOCS":
      return "a second document begins here: a file holds one document";
    default:
      return message.startsWith("Maximum call stack") ? "it is nested too deeply" : null;
  }
}

/** Messages of the parser, with advice for each. */
const advice: readonly (readonly [RegExp, string])[] = [
  [/^Nested mappings are not allowed.*/, 'a string with ": " in it needs quotes'],
  [/^Implicit (?:map )?keys need.*/, 'a name is followed by a colon and a space, as in "name: x"'],
  [/^All mapping items must start.*/, "names that belong together begin in the same column"],
  [/^Plain value cannot start with .* (\S+)$/, "a string that begins with $1 needs quotes"],
  [/^Unexpected scalar at node end.*/, "unexpected text follows a string: check its quotes"],
  [/^Missing closing (\S)\s?quote.*/, "the $1 that ends a string is missing"],
  [
    /^Flow (?:map|sequence) .* end with an? (\S)$/,
    "a $1 is missing before this line, or the lines after it are not indented",
  ],
];

function withAdvice(message: string): string {
  const found = advice.find(([said]) => said.test(message));
  return found === undefined ? message.replace(/[.:]$/, "") : message.replace(...found);
}

/**
 * Finds duplicate keys (the later one would silently count), different texts that look the same, and aliases without an
 * anchor.
 */
function checkNodes(
  document: Document.Parsed,
  text: string,
  file: string,
  lineAt: (offset: number) => number,
): void {
  const anchors = new Set<string>();
  const lookAlikes = new LookAlikes();
  const lineOf = (node: Node) => lineAt(node.range?.[0] ?? 0);
  visit(document, {
    Value(_, node) {
      if (node.anchor !== undefined) anchors.add(node.anchor);
      if (isMap(node)) checkKeys(node);
      if (isScalar(node)) checkText(node);
    },
    Alias(_, alias) {
      if (anchors.has(alias.source)) return;
      throw new ScenarioError(
        file,
        lineOf(alias),
        `the alias *${alias.source} is not defined: no &${alias.source} comes before it`,
      );
    },
  });

  /**
   * The check uses the text as written in the file. So a person who needs both texts can write one of them as
   * "the\u0301".
   */
  function checkText(node: Node): void {
    const [from = 0, to = 0] = node.range ?? [];
    const written = text.slice(from, to).replaceAll(/^["']|["']$/g, "");
    if (!lookAlikes.add(written)) return;
    const problem = `"${written}" is written in two Unicode forms that look the same, with composed and with separate accents: use one form for both`;
    throw new ScenarioError(file, lineOf(node), problem);
  }

  function checkKeys(map: YAMLMap): void {
    const keys = new Set<unknown>();
    for (const { key } of map.items) {
      if (!isScalar(key)) continue;
      if (keys.has(key.value)) {
        throw new ScenarioError(file, lineOf(key), `"${String(key.value)}" appears twice here: keep one`);
      }
      // A label with this name would be lost, because JavaScript objects cannot store it.
      if (key.value === "__proto__") {
        throw new ScenarioError(file, lineOf(key), '"__proto__" cannot be a name: choose another');
      }
      keys.add(key.value);
    }
  }
}

/**
 * The deepest part of the path that exists in the file, and its position: for a field the position of its key, for an
 * item its own.
 */
function locate(
  document: Document.Parsed,
  path: Path,
): { readonly node: unknown; readonly offset: number; readonly isWhole: boolean } {
  let node: unknown = document.contents;
  let offset = startOf(node) ?? 0;
  for (const part of path) {
    if (isAlias(node)) node = node.resolve(document);
    if (isSeq(node) && typeof part === "number") {
      node = node.items[part];
      offset = startOf(node) ?? offset;
    } else if (isMap(node) && typeof part === "string") {
      const names = node.items.map(({ key }) => (isScalar(key) ? String(key.value) : ""));
      // In the file, the name may be written differently than in the schema.
      const written = names.includes(part) ? part : names.find((name) => matchName(name, [part]) === part);
      const pair = node.items[names.indexOf(written ?? part)];
      if (pair === undefined) return { node, offset, isWhole: false };
      offset = startOf(pair.key) ?? offset;
      node = pair.value;
      // A single action may stand where a list of actions is allowed. Its position in the list is then not in the file.
    } else if (!(isMap(node) && typeof part === "number")) return { node, offset, isWhole: false };
  }
  return { node: isAlias(node) ? node.resolve(document) : node, offset, isWhole: true };
}

const startOf = (node: unknown): number | undefined => (node as Node | null | undefined)?.range?.[0];
