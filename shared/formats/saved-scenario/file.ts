/** Writes the file of a saved scenario, with comments on everything that it leaves out. */
import type { Expectation, Scenario } from "../../scenario/schema.ts";
import { scenarioToYaml } from "../../scenario/write.ts";
import { escapeLine } from "../../text/escape.ts";

const widthMax = 118;

/** `notes` become comments at the top. The expectations in `unmet` are written as comments at the end. */
export function fileOf(scenario: Scenario, notes: readonly string[], unmet: readonly Expectation[]): string {
  const met = scenario.expect.filter((expectation) => !unmet.includes(expectation));
  const head = [
    "# Saved from a recording of the lab. Play it with lightcone simulate, run or hunt, or drop it on the window.",
    ...[...notes, "Rare paths are off, because on them any request may time out."].flatMap(commentOf),
  ];
  const file = `${head.join("\n")}\n${scenarioToYaml({ ...scenario, expect: met })}`;
  if (unmet.length === 0) return file;
  const lines = scenarioToYaml({ ...scenario, expect: [...unmet] })
    .trimEnd()
    .split("\n");
  const left = lines.slice(lines.lastIndexOf("expect:") + (met.length === 0 ? 0 : 1));
  return `${file}# Seen in the session, but not in the replay:\n${left.map((line) => `# ${line}\n`).join("")}`;
}

export function commentOf(note: string): string[] {
  const lines = ["# -"];
  for (const word of escapeLine(note).split(" ")) {
    if (lines.at(-1)!.length + word.length >= widthMax) lines.push("#  ");
    lines.push(`${lines.pop()} ${word}`);
  }
  return lines;
}
