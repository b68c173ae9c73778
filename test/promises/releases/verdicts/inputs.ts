/** The files on which verdicts are compared, and the command line for each. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { histories } from "./histories.ts";

/** Texts by file name. */
export type Files = Record<string, string>;

export interface Inputs {
  readonly files: Files;
  readonly commands: readonly string[];
}

export interface Outcome {
  /** Null when the input was refused. */
  readonly verdict: string | null;
  readonly exitCode: number;
}

/** What a release has answered, by command line, and the files that came from the release itself. */
export interface RecordedVerdicts {
  readonly outcomes: Record<string, Outcome>;
  readonly files: Files;
}

const storedSession = join(import.meta.dirname, "../../../main/sessions/old/0.1.0.lightcone");
const scenariosMax = 3;

const plainSteps = (...steps: object[]): string =>
  JSON.stringify({
    name: "Steps",
    cluster: { nodes: ["A", "B", "C"] },
    steps: steps.map((step) => ({ do: step })),
    expect: [{ check: { model: "kv" } }],
  });
const put = (key: string) => ({ put: { node: "A", key, value: "a" } });
const get = { get: { node: "B", key: "k" } };

const scenarios: Files = {
  "unread-key.yaml": plainSteps(put("k"), get, put("j")),
  "late-kill.yaml": plainSteps(put("k"), get, { kill: "C" }),
};

export const commonCommands: readonly string[] = [
  ...Object.entries(histories).map(([name, [model]]) => `check ${name}.jsonl --model ${model}`),
  "check 0.1.0.lightcone --model kv",
  ...Object.keys(scenarios).map((name) => `simulate ${name}`),
];

/** Writes the files of the common commands, and `others`. */
export function writeInputs(folder: string, others: Files): void {
  cpSync(storedSession, join(folder, "0.1.0.lightcone"));
  for (const [name, [, ...operations]] of Object.entries(histories)) {
    const lines = operations.flat().map((line) => `${JSON.stringify(line)}\n`);
    writeFileSync(join(folder, `${name}.jsonl`), lines.join(""));
  }
  for (const [name, text] of Object.entries({ ...scenarios, ...others }))
    writeFileSync(join(folder, name), text);
}

/** The histories in a release's manual, and its shortest shipped scenarios that check a history of the store. */
export function readOwnInputs(root: string): Inputs {
  const manual = readFileSync(join(root, "docs", "histories.md"), "utf8");
  const examples = [...manual.matchAll(/```(jsonl|edn) \w+ (.+)\n([^`]+)```/g)].map(
    ([, format, flags, text], index) => {
      const name = `manual-${index + 1}.${format}`;
      return { name, text: text!, command: `check ${name} --model ${flags}` };
    },
  );
  const folder = join(root, "assets", "scenarios");
  const shipped = readdirSync(folder)
    .filter((name) => name.endsWith(".yaml"))
    .map((name) => ({ name, text: readFileSync(join(folder, name), "utf8"), command: `simulate ./${name}` }))
    .filter(({ text }) => checksStore(text))
    .toSorted((a, b) => a.text.length - b.text.length);
  const all = [...examples, ...shipped.slice(0, scenariosMax)];
  return {
    files: Object.fromEntries(all.map(({ name, text }) => [name, text])),
    commands: all.map(({ command }) => command),
  };
}

/** Scenarios with a load are left out, because a seed may give another run in a new version. */
function checksStore(text: string): boolean {
  const { cluster, load, expect = [] } = parse(text) as { cluster: object; load?: object; expect?: object[] };
  const isStore = !["kind", "system", "program"].some((field) => field in cluster);
  return isStore && load === undefined && expect.some((each) => "check" in each);
}
