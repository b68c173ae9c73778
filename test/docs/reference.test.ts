/** The generated references are those that the source gives, and all examples of scenarios can be used. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { simulate } from "../../shared/simulation/simulate.ts";
import { everyFile, textOf } from "../assets/scenarios.ts";
import { parts } from "../shared/scenario/parts.ts";
import { codeBlocks, guideText, sectionOf } from "./guides/guide.ts";
import { commandReference } from "./references/commands.ts";
import { errorReference } from "./references/errors.ts";
import { eventReference } from "./references/events.ts";
import { descriptionOf } from "./references/fields.ts";
import { labCommandReference } from "./references/lab-commands.ts";
import { scenarioReference } from "./references/scenarios.ts";

it.each([
  ["reference.md", scenarioReference],
  ["commands.md", commandReference],
  ["lab-commands.md", labCommandReference],
  ["events.md", eventReference],
  ["errors.md", errorReference],
])("docs/%s is current (UPDATE=1 writes it)", (page, reference) => {
  const path = join(import.meta.dirname, "../../docs", page);
  if (process.env["UPDATE"]) writeFileSync(path, reference);
  expect(readFileSync(path, "utf8")).toBe(reference);
});

it.each(Object.entries(parts))(
  "each of the %s has a description, and an example that is accepted",
  (_, group) => {
    for (const part of group) {
      expect(descriptionOf(part.schema), part.name).toMatch(/^["A-Z].*[.)]$/);
      const isOfRegister = part.name === "call" || part.example.includes("writeBack");
      const algorithm = part.name === "betray" ? "byzantine-generals" : "paxos";
      const usual = part.needs.includes("program") ? "program" : isOfRegister ? "register" : "store";
      const kind = part.needs.includes("algorithm")
        ? algorithm
        : part.needs.includes("system")
          ? "etcd"
          : usual;
      expect(() => parseScenario(part.fileFor(kind), part.name)).not.toThrow();
    }
  },
);

it.each([
  ["Other kinds of node", "scenarios.md"],
  ["Labels", "reference.md"],
])("the example under %s in docs/%s holds", (heading, page) => {
  const scenario = parseScenario(codeBlocks(sectionOf(guideText(page), heading))[0]!.text, "example");
  expect(simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null }).verdict.verdict).toBe(
    "holds",
  );
});

/** Parsing the whole files would take seconds. */
const nameOf = (file: string) => parse(/^name: .*$/m.exec(textOf(file))![0]).name;

it("the README of the scenarios lists every file with its name", () => {
  const rows = everyFile.map((file) => `| \`${file}\` | ${nameOf(file)} |`);
  expect(
    textOf("README.md")
      .split("\n")
      .filter((line) => line.startsWith("| `")),
  ).toEqual(rows);
});
