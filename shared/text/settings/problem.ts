/** Problems in a scenario file: one sentence with the file and the line. */

/** A place in the file, from the top: field names, and positions in lists from 0. */
export type Path = readonly (string | number)[];

/** `message` is a sentence without its full stop. */
export interface Problem {
  readonly path: Path;
  readonly message: string;
}

/** Adds the full stop, unless the sentence ends with a question mark. */
export const sentence = (message: string) => (/[.?!]$/.test(message) ? message : `${message}.`);

/** An error whose message is one sentence: "nodes.yaml:12: … ." */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";
  readonly file: string;
  /** Line number from 1; null when the problem concerns the whole file. */
  readonly line: number | null;
  /** The message without the file and the line. */
  readonly problem: string;
  /** "syntax": the text is not well-formed YAML. "system-file": it describes a system, and not a scenario. */
  readonly kind: "syntax" | "system-file" | undefined;

  constructor(file: string, line: number | null, message: string, kind?: ScenarioError["kind"]) {
    super(`${file}${line === null ? "" : `:${line}`}: ${sentence(message)}`);
    this.file = file;
    this.line = line;
    this.problem = sentence(message);
    this.kind = kind;
  }
}

const containers: Readonly<Record<string, string>> = {
  cluster: "the cluster",
  network: "the network",
  load: "the load",
  storm: "the storm",
  planned: "the plan",
};

const number = (part: string | number | undefined) => Number(part) + 1;

/** Describes the part of the scenario to which a path leads ("" at the top), and returns the rest of the path. */
function split(path: Path): { readonly container: string; readonly rest: Path } {
  const [first, second, third] = path;
  if (first === "steps" && second !== undefined) return inside(`step ${number(second)}`, path.slice(2));
  if (first === "expect" && second !== undefined) {
    return { container: `expectation ${number(second)}`, rest: path.slice(2) };
  }
  if (first === "label" && second !== undefined) {
    return { container: `the label "${second}"`, rest: path.slice(2) };
  }
  if (first === "planned" && third !== undefined) {
    const kind = second === "faults" ? "fault" : second === "loads" ? "load" : "operation";
    return inside(`planned ${kind} ${number(third)}`, path.slice(3));
  }
  const container = typeof first === "string" ? containers[first] : undefined;
  return container === undefined ? { container: "", rest: path } : { container, rest: path.slice(1) };
}

/** Fields under `do` belong to the step itself. */
function inside(container: string, rest: Path): { readonly container: string; readonly rest: Path } {
  if (rest[0] !== "do" || rest.length === 1) return { container, rest };
  return { container, rest: rest.slice(typeof rest[1] === "number" ? 2 : 1) };
}

/** Describes the value at a path: `"value" of "put" in step 2`, `"name"`. `whole` describes the file. */
export function describeValue(path: Path, whole = "the scenario"): string {
  const last = path.at(-1);
  if (last === undefined || split(path).rest.length === 0) return describeContainer(path, whole);
  const name = typeof last === "number" ? `item ${last + 1}` : `"${last}"`;
  const place = describeContainer(path.slice(0, -1), whole);
  return place === whole ? name : `${name} of ${place}`;
}

/** Describes an object at a path: `"put" in step 2`, "the storm". */
export function describeContainer(path: Path, whole = "the scenario"): string {
  const { container, rest } = split(path);
  const inner = rest.findLast((part) => typeof part === "string");
  if (inner === undefined || inner === "do") return container || whole;
  return container === "" ? `"${inner}"` : `"${inner}" in ${container}`;
}
