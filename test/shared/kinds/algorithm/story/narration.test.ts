/** The story of a failed run keeps every step that the failure needs, and each of its claims holds. */
import { describe, expect, it } from "vitest";
import { sentenceOf } from "../../../../../shared/trace/sentences.ts";
import { twins } from "../twins.ts";
import { expectComplete } from "./replay.ts";
import { published, type Story, wrong } from "./wrong.ts";

it.each(Object.keys(twins))("the first failures of %s are told completely, whole and minimised", (name) => {
  const { told, minimised } = wrong(name);
  for (let [seed, found] = [1, 0]; found < 2; seed++) {
    const story = told(seed);
    if (story === null) continue;
    expectComplete(story);
    if (++found === 1) expectComplete(told(seed, minimised(seed))!);
  }
});

const textsOf = ({ lines }: Story) =>
  lines.map(({ isProof, node, text }) => `${isProof ? "* " : ""}${node} ${text}`.trim());

function smallest(name: keyof typeof published) {
  const [{ told, minimised }, seed] = [wrong(name), published[name]];
  expectComplete(told(seed)!);
  const scenario = minimised(seed);
  const story = told(seed, scenario)!;
  expectComplete(story);
  return { story, faults: scenario.planned!.faults.map((fault) => fault.do) };
}

describe("a published bug", () => {
  it("that a crash reveals is told up to that crash, which is marked", () => {
    const { story } = smallest("chord.js");
    expect(textsOf(story).at(-1)).toMatch(/^\* E .*crashed before sending to A$/);
    const { eventLog, broken } = story;
    expect(sentenceOf(eventLog.event(broken.proof[0]!)!, eventLog)).toBe("E crashed before sending to A.");
  });

  it("that needs one duplicate is minimised to it, and the copy is called a copy", () => {
    const { story, faults } = smallest("raft-double-count.js");
    expect(faults).toMatchObject([{ name: "rule", value: { do: "duplicate", message: "VOTE", nth: 1 } }]);
    expect(textsOf(story).at(-1)).toMatch(/^\* E gets a copy of VOTE term=1 from A → output: 1/);
  });

  it("that needs lost messages keeps no delay and no crash", () => {
    const { faults } = smallest("three-phase-commit.js");
    expect(faults).toMatchObject([
      { value: { do: "drop", from: "A" } },
      { value: { do: "drop", from: "B" } },
    ]);
  });
});
