/**
 * Writes the types of an entry of the package as one file that needs no other: what the entry's source exports and every
 * type that this names, as they stand in the sources with their comments. Types made of schemas are spelled out.
 */
import { execFileSync } from "node:child_process";
import { dirname, join } from "node:path";
import type { Node, SourceFile } from "typescript/ast";
import {
  isClassDeclaration,
  isExportDeclaration,
  isFunctionDeclaration,
  isImportDeclaration,
  isNamedExports,
  isNamedImports,
  isVariableStatement,
} from "typescript/ast/is";
import { API, type Checker, type Program } from "typescript/sync";
import type { Entry } from "./entries.ts";
import { partsOf, Signatures, spelledOut } from "./signatures.ts";

const root = join(import.meta.dirname, "..", "..", "..");
const jsonSource = join(root, "shared", "events", "event.ts");

/** A field of one line that only Lightcone itself uses. */
const internalField = /^ *\/\*\* @internal .*\n.*\n/gm;

/** The client has exported `Operation` for what an event belongs to since 0.1.0. The sources use that name otherwise. */
const namesInClient: Readonly<Record<string, string>> = {
  EventOperation: "Operation",
  Operation: "HistoryOperation",
};
const withNamesOfClient = (text: string): string =>
  text.replace(/\/\*\*[^]*?\*\/|\b\w*Operation\b/g, (word) => namesInClient[word] ?? word);

export interface Declared {
  readonly text: string;
  /** What the entry's source exports, types included. */
  readonly names: readonly string[];
}

/** By the name of the entry. */
export function declarationsOf(entries: readonly Entry[]): Map<string, Declared> {
  const api = new API({ cwd: root });
  try {
    const { program, checker } = api
      .createSnapshot({ openProjects: ["main/tsconfig.json"] })
      .getProjects()[0]!;
    return new Map(entries.map((entry) => [entry.name, new Declarations(program, checker, entry).all()]));
  } finally {
    api.close();
  }
}

function formatted(text: string): string {
  const format = [join(root, "node_modules", "oxfmt", "bin", "oxfmt"), "--stdin-filepath=types.d.ts"];
  return execFileSync(process.execPath, format, { input: text, encoding: "utf8", cwd: root });
}

class Declarations {
  readonly #program: Program;
  readonly #checker: Checker;
  readonly #source: SourceFile;
  readonly #names: readonly string[];
  /** The client has always exported every type that it names. The library exports only what it lists. */
  readonly #exportsAllTypes: boolean;
  readonly #found = new Map<string, { readonly file: string; readonly text: string }>();

  constructor(program: Program, checker: Checker, { name, source }: Entry) {
    this.#program = program;
    this.#checker = checker;
    this.#source = program.getSourceFile(join(root, source))!;
    this.#names = this.#source.statements.flatMap((statement) => exportsOf(statement, this.#source));
    this.#exportsAllTypes = name === "lightcone";
  }

  all(): Declared {
    for (const name of this.#names) this.#add(name, this.#source);
    const texts = Array.from(this.#found.values(), ({ text }) => text);
    // Without this line, a declaration file exports everything in it.
    if (texts.some((text) => !/^export /m.test(text))) texts.push("export {};\n");
    // A project that targets an older version of the language does not know `await using`.
    if (texts.some((text) => text.includes("AsyncDisposable")))
      texts.unshift('/// <reference lib="esnext.disposable" />\n');
    const text = texts.join("\n");
    return { text: formatted(this.#exportsAllTypes ? withNamesOfClient(text) : text), names: this.#names };
  }

  /** With all that it names, unless it is a name of the language's own. */
  #add(name: string, file: SourceFile): void {
    const nodes = file.statements.filter((each) => !isImportDeclaration(each) && nameOf(each) === name);
    if (nodes.length === 0) {
      const from = file.statements.find((each) => [...importsOf(each), ...reexportsOf(each)].includes(name));
      if (from !== undefined) this.#add(name, this.#moduleOf(from, file));
      return;
    }
    const earlier = this.#found.get(name)?.file;
    if (earlier === file.fileName) return;
    if (earlier !== undefined)
      throw new Error(`${earlier} and ${file.fileName} both declare ${name}: rename one.`);
    // The last of a function's overloads is its implementation.
    const shown = nodes.length > 1 && isFunctionDeclaration(nodes[0]!) ? nodes.slice(0, -1) : nodes;
    const text = shown.map((node) => this.#declaration(name, node, file)).join("");
    this.#found.set(name, { file: file.fileName, text });
    const words = text.replace(/\/\*\*[^]*?\*\/|"[^"]*"/g, "").matchAll(/\b[A-Z]\w+\b/g);
    for (const [word] of words) this.#add(word, file);
  }

  #declaration(name: string, node: Node, file: SourceFile): string {
    const { comment, code } = partsOf(file, node.pos, node.end);
    const text = this.#ambient(name, node, file, code).replace(internalField, "");
    const isExported = this.#names.includes(name) || (this.#exportsAllTypes && !text.startsWith("declare "));
    return `${comment}${isExported ? "export " : ""}${text}\n`;
  }

  #ambient(name: string, node: Node, file: SourceFile, code: string): string {
    const signatures = new Signatures(file, this.#checker);
    if (isFunctionDeclaration(node)) return `declare ${signatures.ofFunction(node)}`;
    if (isClassDeclaration(node)) return `declare ${signatures.ofClass(node)}`;
    if (isVariableStatement(node))
      return `declare const ${name}: ${signatures.typeOf(node.declarationList.declarations[0]!)};`;
    if (!/\btypeof\b|\bz\.\w+</.test(code)) return code.replace(/Branded<(\w+), "\w+">/, "$1");
    const type = this.#checker.getTypeAtLocation((node as unknown as { name: Node }).name);
    const spelled = this.#checker.typeToString(type, undefined, spelledOut);
    // zod has its own name for JSON.
    if (/\bJSONType\b/.test(spelled)) this.#add("Json", this.#program.getSourceFile(jsonSource)!);
    const text = `type ${name} = ${spelled.replaceAll(/\bJSONType\b/g, "Json")};`;
    return name === "CommandParams" ? this.#withComments(text) : text;
  }

  /** What the contract says of each command, before its parameters. */
  #withComments(text: string): string {
    const contract = ["contract", "studio"]
      .map((name) => this.#program.getSourceFile(join(root, "shared", "contract", `${name}.ts`))!.text)
      .join("\n");
    const comments = contract.matchAll(
      /^ {2}(\/\*\*(?:(?!\*\/)[^])*\*\/)\n {2}("[a-z]+\.\w+"): (?!\{|\w+;)/gm,
    );
    return [...comments].reduce(
      (all, [, comment, command]) => all.replace(`${command!}:`, `\n${comment!}\n${command!}:`),
      text,
    );
  }

  #moduleOf(statement: Node, file: SourceFile): SourceFile {
    const { text } = (statement as unknown as { moduleSpecifier: { text: string } }).moduleSpecifier;
    return this.#program.getSourceFile(join(dirname(file.fileName), text))!;
  }
}

function nameOf(statement: Node): string {
  const declaration = isVariableStatement(statement) ? statement.declarationList.declarations[0] : statement;
  return (declaration as unknown as { name?: { text?: string } }).name?.text ?? "";
}

/** The names in `export { … } from`. */
function reexportsOf(statement: Node): string[] {
  const clause = isExportDeclaration(statement) ? statement.exportClause : undefined;
  if (clause === undefined || !isNamedExports(clause)) return [];
  if (clause.elements.some(({ propertyName }) => propertyName !== undefined))
    throw new Error("An entry cannot export with `as`: give the thing its public name in its own file.");
  return clause.elements.map(({ name }) => name.text);
}

function exportsOf(statement: Node, file: SourceFile): string[] {
  if (isExportDeclaration(statement)) return reexportsOf(statement);
  return /^export /m.test(file.text.slice(statement.pos, statement.end)) ? [nameOf(statement)] : [];
}

/** The names that a statement imports from another file of the project. */
function importsOf(statement: Node): string[] {
  if (!isImportDeclaration(statement)) return [];
  const { importClause, moduleSpecifier } = statement;
  const isOurs = (moduleSpecifier as unknown as { text: string }).text.startsWith(".");
  const bindings = importClause?.namedBindings;
  if (!isOurs || bindings === undefined || !isNamedImports(bindings)) return [];
  return bindings.elements.map(({ name }) => name.text);
}
