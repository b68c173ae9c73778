/** In a whole recording, every claim of every answer holds. ./claims.long.test.ts asks all scenarios under many seeds. */
import { expect, it } from "vitest";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { claiming } from "../../../../shared/explain/claims/sentence.ts";
import { Inquiry, say } from "../../../../shared/explain/explanation.ts";
import { recorded, TraceBuilder } from "../../trace/events.ts";
import { sweepOver } from "../../../sweep.ts";
import { audit, weakened } from "./audit.ts";
import { playedSource } from "./played.ts";

it.each(
  sweepOver(
    [
      ["13-hinted-handoff", undefined],
      ["27-stale-leader", undefined],
      ["storm-raft", undefined],
      ["storm-register", undefined],
      ["storm-kv", weakened],
    ],
    2,
  ),
)("no claim about %s fails", (name, change) => {
  const { claims, refuted } = audit(name, 1, 15, change);
  expect(refuted).toEqual([]);
  expect(claims).toBeGreaterThan(50);
});

it("a read that finds nothing is not traced to a delete that it has not seen", () => {
  const steps = [
    // The delete gets its version, but only A stores it.
    { do: { rule: { do: "drop", message: "WRITE", from: "A" } } },
    { do: { delete: { node: "A", key: "k" } } },
    { do: { isolate: "A" } },
    { after: "10ms", do: { get: { node: "B", key: "k" } } },
  ];
  const { inquiry, find } = playedSource({
    name: "An unseen delete",
    cluster: { kind: "register", nodes: ["A", "B", "C"] },
    steps,
  });
  expect(find("kind:stored").map(({ node }) => node)).toEqual(["A"]);
  const read = find("kind:reply").at(-1)!;
  expect(read).toMatchObject({ op: "get", detail: { ok: true } });
  expect(questionsAbout(inquiry, read).map(({ kind }) => kind)).not.toContain("origin");
});

it("a sentence whose claim fails is left out, and the answer says less", () => {
  const trace = new TraceBuilder();
  const send = trace.send("A", "B", "copy");
  trace.receive("B", "copy");
  const { eventLog, causality } = recorded(trace.events);
  const inquiry = new Inquiry(eventLog, causality);
  const right = claiming("It arrived.", { kind: "arrived", send: send.id });
  const wrong = claiming("A was cut off.", { kind: "cut", from: "A", to: "B", at: send.id });
  const sentences = [say(wrong, send), say(right, send)];
  expect(inquiry.checked({ question: "Why?", answer: [wrong, right], sentences })).toEqual({
    question: "Why?",
    answer: "It arrived.",
    sentences: [{ words: "It arrived.", events: [send.id] }],
  });
  expect(inquiry.checked({ question: "Why?", answer: [wrong], sentences: [] }).answer).toBe(
    "The recording does not show that.",
  );
});
