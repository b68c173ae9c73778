/** The examples of docs/histories.md are what they say: each names its verdict, model and options. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { checkModel, models } from "../../shared/checks/check-model.ts";
import { givenValue } from "../../shared/checks/reading/edn.ts";
import { lineOrders } from "../../shared/checks/reading/line-order.ts";
import { HistoryReader } from "../../shared/checks/reading/read-history.ts";
import { consistencyModels } from "../../shared/checks/transactions/consistency.ts";

const page = readFileSync(join(import.meta.dirname, "..", "..", "docs", "histories.md"), "utf8");
const examples = [...page.matchAll(/```(?:jsonl|edn) (\w+) ([\w-]+)(?: --([\w-]+) (\S+))?\n([^`]+)```/g)];

describe("docs/histories.md", () => {
  it.each(examples.map(([, ...example]) => example))(
    "%s under %s %s %s",
    (verdict, model, option, given, text) => {
      const order = lineOrders.find((known) => option === "order" && known === given);
      const reader = new HistoryReader("example", order);
      reader.push(text);
      const initial = option === "initial" ? givenValue(given) : undefined;
      const consistency = option === "consistency-models" ? [given] : [];
      const limits = { states: 100_000, isTimeUp: () => false };
      expect(
        checkModel(model, reader.end(), limits, { initial, consistency, allowsGaps: true }),
      ).toMatchObject({ verdict });
    },
  );

  it("has every model", () => {
    expect(examples.length).toBeGreaterThan(4);
    for (const name of Object.keys(models)) expect(page).toContain(`| \`${name}\` |`);
    for (const name of consistencyModels) expect(page).toContain(`\`${name}\``);
  });
});
