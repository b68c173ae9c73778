import { expect, it } from "vitest";
import { detailOf } from "../../../../../../shared/events/typed.ts";
import { Inquiry } from "../../../../../../shared/explain/explanation.ts";
import { explainConflict } from "../../../../../../shared/kinds/store/trace/causes/explain-conflict.ts";
import { parseScenario } from "../../../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";
import { recorded } from "../../../../trace/events.ts";

const text = `name: three
cluster: { nodes: [A, B, C], n: 3, r: 1, w: 1 }
steps:
  - do: { partition: { groups: [[A], [B], [C]] } }
  - do: [{ put: { node: A, key: k, value: a } }, { put: { node: B, key: k, value: b } }, { put: { node: C, key: k, value: c } }]
  - { after: 2s, do: { heal: all } }
  - { after: 5s, do: { note: later } }`;

it("a conflict of three versions is explained by the version that arrived last", () => {
  const scenario = parseScenario(text, "three.yaml");
  const { events } = simulate({ scenario, seed: 1, version: "", buggify: false, hasher: null }).record;
  const { eventLog, causality } = recorded(events);
  const conflicts = events.filter((event) => detailOf(event, "conflict").dots?.length === 3);
  expect(conflicts).toHaveLength(3);
  for (const conflict of conflicts) {
    const stored = events.findLast(
      ({ node, name, id }) => node === conflict.node && name === "stored" && id < conflict.id,
    );
    const value = `“${detailOf(stored, "stored").dot![0]!.toLowerCase()}”`;
    const inquiry = new Inquiry(eventLog, causality);
    const { answer, sentences } = inquiry.checked(explainConflict(inquiry, conflict.key!, conflict));
    expect(inquiry.refuted).toEqual([]);
    expect(answer).toMatch(
      new RegExp(
        `^${conflict.node} already held “.” and “.” when it stored ${value}\\. Consider [^.]*${value}`,
      ),
    );
    expect(answer).toContain("So all 3 stay");
    expect(answer).not.toContain("both");
    expect(sentences.filter(({ words }) => words.startsWith("A client wrote"))).toHaveLength(3);
  }
});
