/** The names and types that the package exports, which other people's programs are written against. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { textOfFile } from "../../docs/guides/guide.ts";
import { declarationsOf } from "./declarations.ts";
import { entries } from "./entries.ts";

/** A name may be added to these lists, but never removed. */
const promised: Record<string, string> = {
  lightcone:
    "ActionInput Algorithm AlgorithmNode CommandParams DriverLab ExplainingNode Lab LabError ObservedNode Params Place Recorded SequentialModel Violation WorkloadDefinition WorkloadDraw algorithm connect operation workload",

  "lightcone/check":
    "Anomaly CheckOptions ConsistencyModel Evidence History HistoryEntry HistoryError ModelName Operation Value Verdict checkHistory historyOf parseHistory",

  "lightcone/clocks":
    "ClockStorePlace MakeClockStore MeasuredStore VectorClock VectorClockStore VectorClockStoreError batched compare fileStore logged measured memoryStore merge retrying sqliteStore tick",

  "lightcone/log":
    "CallContext Committed Log LogError LogOptions Migration Module Mutation ReducerError Report Row Runtime SchemaError TableReader TableWriter openLog openRuntime query readLog reducer replay validate",

  "lightcone/test":
    "Answer Outcome RunOptions ScenarioOptions System SystemOptions VerdictError startSystem verifyScenario",
};

const declared = declarationsOf(entries);

describe.each(entries)("$name", ({ name, declarations }) => {
  const { text, names } = declared.get(name)!;

  it("has the types that its sources have", () => {
    const file = join(import.meta.dirname, "../../..", declarations);
    if (process.env["UPDATE"] === "1") writeFileSync(file, text);
    const hint =
      "The sources have changed. UPDATE=1 before this test writes the types anew; read the difference.";
    expect(readFileSync(file, "utf8"), hint).toBe(text);
  });

  it("exports the names that are promised, and no others", () => {
    expect(names.toSorted()).toEqual(promised[name]?.split(" ").toSorted());
  });

  if (name === "lightcone") return;

  it("has each of these names in the manual", () => {
    const page = textOfFile(name === "lightcone/test" ? "docs/own-workloads.md" : "docs/library.md");
    expect(names.filter((each) => !new RegExp(`\`(new )?${each}\\b`).test(page))).toEqual([]);
  });
});
