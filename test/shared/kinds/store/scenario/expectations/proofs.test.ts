/** What the store's judges say about a simulated run must be true of that run. */
import { describe, expect, it } from "vitest";
import { detailOf } from "../../../../../../shared/events/typed.ts";
import { Inquiry } from "../../../../../../shared/explain/explanation.ts";
import { keyStoryOf } from "../../../../../../shared/kinds/store/trace/causes/key-story.ts";
import { explainStaleRead } from "../../../../../../shared/kinds/store/trace/causes/stale-read.ts";
import { createRandom } from "../../../../../../shared/random.ts";
import { parseScenario } from "../../../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";
import { listed } from "../../../../../../shared/text/listed.ts";
import {
  expectRetryReplaced,
  expectValueBack,
  replacedRetry,
  returnedValue,
} from "../../../../scenario/replaced-retry.ts";
import { recorded } from "../../../../trace/events.ts";

const play = (text: string, seed = 1) =>
  simulate({ scenario: parseScenario(text, "test.yaml"), seed, version: "", buggify: false, hasher: null });
type Run = ReturnType<typeof play>;

const playSteps = (expectation: string, cluster: string, steps: readonly string[], seed = 1) =>
  play(
    `{ name: test, cluster: { nodes: [A, B, C], ${cluster} }, rarePaths: false, steps: [${steps.join()}], expect: [{ ${expectation}: true }] }`,
    seed,
  );
const resultOf = ({ verdict }: Run) => verdict.results[0]!;

describe("the final state", () => {
  it("does not show a retried write that was replaced", () => expectRetryReplaced(play(replacedRetry)));
  it("shows a value that has really returned", () => expectValueBack(play(returnedValue)));
});

/** The answer of Why about the last read. */
function whyStale({ record: { events } }: Run): string {
  const { eventLog, causality } = recorded(events);
  const inquiry = new Inquiry(eventLog, causality);
  const reply = events.findLast(({ name, op }) => name === "reply" && op === "get")!;
  const story = keyStoryOf(inquiry, reply.key!);
  const read = story.readOf(reply)!;
  const { answer } = inquiry.checked(explainStaleRead(inquiry, read, story.missedBy(read)!));
  expect(inquiry.refuted).toEqual([]);
  return answer;
}

describe("the proof of a stale read", () => {
  const put = "{ do: { put: { node: A, key: k, value: new } } }";
  const tear = "{ disk: { node: C, tear: true } }";

  /** A and C acknowledge the write, and B and C respond to the read. */
  const afterCrash = (sync: string, faults: string, keys = 400) =>
    playSteps("fresh-reads", `storage: { sync: ${sync} }`, [
      "{ do: { put: { node: A, key: k, value: old, w: 3 } } }",
      `{ do: { fill: { node: A, keys: ${keys} } } }`,
      "{ after: 1s, do: { kill: B } }",
      put,
      `{ after: 1s, do: [${faults}, { kill: A }, { restart: B }, { restart: C }] }`,
      "{ after: 3s, do: { get: { node: B, key: k } } }",
    ]);

  it("names the power cut of the common replica, as Why does", () => {
    const run = afterCrash("off", `${tear}, { kill: C }`);
    expect(resultOf(run).found).toContain(
      "The write was acknowledged by A and C, and the read was served by B and C. The quorums overlap in C. After storing the write, C lost power while running with sync off.",
    );
    const why = whyStale(run);
    expect(why).toContain(
      "C no longer had “new”. After storing the write, C lost power while running with sync off",
    );
    expect(why).not.toContain("C had been killed");
  });

  it("is not needed without the power cut, or with flushed writes", () => {
    expect(resultOf(afterCrash("off", "{ kill: C }")).verdict).toBe("holds");
    expect(resultOf(afterCrash("commit", `${tear}, { kill: C }`)).verdict).toBe("holds");
  });

  it("names the power cut of a node with more keys than its start lists", () => {
    const run = afterCrash("off", `${tear}, { kill: C }`, 1_100);
    expect(resultOf(run).found).toContain(
      "After storing the write, C lost power while running with sync off",
    );
  });

  it("names a wiped disk, and no earlier restart", () => {
    const { found } = resultOf(
      playSteps("fresh-reads", "n: 1, r: 1, w: 1, preset: classroom", [
        "{ do: { put: { node: A, key: key-4, value: new } } }",
        "{ after: 200ms, do: { restart: A } }",
        "{ after: 200ms, do: [{ kill: A }, { wipe: A }, { restart: A }] }",
        "{ after: 2s, do: { get: { node: A, key: key-4 } } }",
      ]),
    );
    expect(found).toMatch(
      /The quorums overlap in A\. After storing the write, A lost all data in a disk wipe\.$/,
    );
  });

  it("agrees with the replies of generated runs", () => {
    const seen = new Set<boolean>();
    for (let seed = 1; seed <= 24; seed++) {
      const random = createRandom(seed);
      const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
      const node = () => pick(["A", "B", "C"]);
      const [writer, quorum] = [node(), pick([1, 2])];
      const alone = pick(["A", "B", "C"].filter((other) => other !== writer));
      const cuts = ["A", "B", "C"].filter((each) => each !== alone && (quorum === 2 || pick([true, false])));
      const faults = cuts.map((each) => `{ disk: { node: ${each}, tear: true } }, { restart: ${each} }, `);
      const run = playSteps(
        "fresh-reads",
        `r: ${quorum}, w: ${quorum}, storage: { sync: off }, replication: { antiEntropyInterval: 0 }`,
        [
          `{ do: { isolate: ${alone} } }`,
          `{ do: { put: { node: ${writer}, key: k, value: new } } }`,
          `{ do: [${faults.join("")}{ heal: all }] }`,
          `{ after: ${cuts.length > 0 ? "2s" : "0s"}, do: { get: { node: ${node()}, key: k } } }`,
        ],
        seed,
      );
      const { verdict, found } = resultOf(run);
      if (verdict !== "violated") continue;
      const [writers, readers] = ["put", "get"].map((op) =>
        detailOf(
          run.record.events.find((event) => event.name === "reply" && event.op === op),
          "reply",
        ).answered!.toSorted(),
      ) as [string[], string[]];
      const common = readers.filter((each) => writers.includes(each));
      seen.add(common.length > 0);
      expect(found).toContain(
        `acknowledged by ${listed(writers)}, and the read was served by ${listed(readers)}. ${common.length > 0 ? `The quorums overlap in ${listed(common)}.` : "The quorums do not overlap."}`,
      );
      expect(/After storing the write, (.*) lost power/.exec(found)?.[1] ?? "").toBe(
        common.length > 0 ? listed(common) : "",
      );
    }
    expect(seen).toEqual(new Set([true, false]));
  });
});

const putOf = (value: number, more = "") => `{ do: { put: { node: A, key: k, value: "${value}"${more} } } }`;
const judge = (strategy: string, ...steps: string[]) =>
  resultOf(playSteps("explained-reads", `replication: { conflicts: { k: ${strategy} } }`, steps));

describe("explained-reads without a verdict", () => {
  const get = "{ do: { get: { node: A, key: k, as: seen } } }";

  it("names the write of a counter that it cannot judge, and its advice works", () => {
    const later = [get, putOf(8, ", context: seen"), get];
    expect(judge("counter", putOf(7), ...later)).toMatchObject({
      verdict: "unknown",
      found:
        'The counter k cannot be judged: process client-A sent "7" without the context of a read, so the amount that it added is not known. Send each put of a counter with the "context" of a read.',
    });
    expect(judge("counter", get, putOf(7, ", context: seen"), ...later).verdict).toBe("holds");
  });

  it("names a key whose strategy it cannot judge", () => {
    const found = 'Not judged, because the check does not support the strategy "max": k.';
    expect(judge("max", putOf(7), get)).toMatchObject({ verdict: "unknown", found });
    const other = "{ do: { get: { node: A, key: other } } }";
    expect(judge("max", putOf(7), get, other)).toMatchObject({ verdict: "unknown", found });
  });
});
