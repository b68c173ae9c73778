import { describe, expect, it, vi } from "vitest";
import { Causality } from "../../../../../shared/trace/order/causality.ts";
import { Inquiry } from "../../../../../shared/explain/explanation.ts";
import { explainPath } from "../../../../../shared/explain/causes/path.ts";
import { findingsOf, questionsAbout } from "../../../../../shared/explain/causes/questions.ts";
import { finish } from "../../../../../shared/work.ts";
import type { RecordedEvent } from "../../../../../shared/events/event.ts";
import { outlineOf } from "../../../../../shared/trace/outline/outline.ts";
import { blindnessOf } from "../../../../../shared/trace/outside.ts";
import { sentenceOf } from "../../../../../shared/trace/words/sentences.ts";
import { lostWrites, staleRead, SystemRun } from "../../../pictures/story/system-run.ts";

const inquiryOf = ({ eventLog }: SystemRun) => new Inquiry(eventLog, new Causality(eventLog));
const why = (run: SystemRun, event: RecordedEvent) =>
  questionsAbout(inquiryOf(run), event)[0]!.explain().answer;
const findings = (run: SystemRun) => finish(findingsOf(inquiryOf(run))).map(({ kind }) => kind);

describe("why, for real servers", () => {
  it("names the write that a read has missed, and the cut between them", () => {
    const { run, read } = staleRead();
    expect(why(run, read)).toMatch(/^It missed “put k = new”\. B had .* A was cut off\.$/);
    expect(findings(run)).toEqual(["stale read"]);
  });

  it("explains a read that is further behind than the outline remembers", () => {
    const run = new SystemRun();
    for (let count = 0; count <= 200; count++) run.call("A", "put", `v${count}`);
    run.call("B", "get", "v0");
    expect(outlineOf(run.eventLog).rows.filter(({ kind }) => kind === "stale read")).toEqual([]);
    expect(
      why(
        run,
        run.events.findLast(({ name }) => name === "reply")!,
      ),
    ).toContain("“put k = v1” and 199 later writes");
  });

  it("leaves out a cause whose claims fail", () => {
    const { run, read, elected } = staleRead();
    for (const event of [read, elected]) {
      const inquiry = inquiryOf(run);
      vi.spyOn(inquiry.checker, "refute").mockReturnValue("it was not so");
      expect(why(run, event)).toContain("A was cut off.");
      expect(questionsAbout(inquiry, event)[0]!.explain().answer).not.toContain("cut off");
    }
  });

  it("does not deny a fault between other nodes", () => {
    const run = new SystemRun();
    run.lab("link", { from: "B", to: "C", settings: { blocked: true } });
    run.call("A", "put", "v", { ok: false, error: "timeout" });
    const reply = run.events.findLast(({ name }) => name === "reply")!;
    expect(why(run, reply)).toMatch(/\. No fault affected the links of A during that time\.$/);
  });

  it.each<[string, (run: SystemRun) => void]>([
    ["the lab dropped a response from B to A", (run) => run.loseAnswer("B", "A", "INSERT 0 1")],
    ["the lab reset 2 connections", (run) => run.lab("reset", { from: "A", connections: 2 })],
    ["No fault affected", (run) => run.loseAnswer("B", "C", "INSERT 0 1")],
    ["No fault affected", (run) => run.lab("reset", { from: "B", to: "C", connections: 2 })],
  ])("names the faults of a failed request's own node: %s", (words, fault) => {
    const run = new SystemRun();
    run.lab("lose-answers", { id: 1 });
    expect(
      why(
        run,
        run.serve("A", "like", "post", () => fault(run), false),
      ),
    ).toContain(words);
  });

  it("names the node that took over after the lost writes", () => {
    const { run, read } = lostWrites(3);
    expect(why(run, read)).toMatch(/“add 1” and 2 later writes.* A was cut off\.$/);
    const { sentences } = questionsAbout(inquiryOf(run), read)[0]!.explain();
    expect(sentences.map(({ words }) => words).join(" ")).toContain("C reported the role “leader”.");
  });

  it("does not call a read stale that a write without an answer may explain", () => {
    const run = new SystemRun();
    run.call("A", "put", "old", { ok: false, error: "timeout" });
    run.call("A", "put", "new");
    run.call("B", "get", "old");
    expect(findings(run)).toEqual(["failed request"]);
  });

  it("says for how long a node had heard nothing before its role changed", () => {
    const { run, elected } = staleRead();
    expect(why(run, elected)).toMatch(
      /^A was cut off\. B had received nothing from A for 1\.\d+ s\. A role is a sample/,
    );
  });

  it("says “could have known” of a path, and gives up after a bypass", () => {
    const { run, old, write, read } = staleRead();
    const path = (a: RecordedEvent, b: RecordedEvent) => explainPath(inquiryOf(run), a, b).answer;
    expect(path(run.eventLog.event(old.id - 5)!, write)).toMatch(
      /^Yes: “put k = new: ok” at B could have known of/,
    );
    expect(path(write, read)).toMatch(/^No: they are concurrent/);
    run.local("A", "misbehaved", { kind: "bypass", text: "A dials B directly." });
    expect(path(write, read)).toMatch(/^Not known: .* some traffic bypasses the lab/);
  });

  it("is not limited by an unknown sender that comes later", () => {
    const { run, read } = staleRead();
    run.idle(2_000);
    run.local("A", "misbehaved", { kind: "unknown-sender", text: "Somebody has dialled A." });
    expect(blindnessOf(run.eventLog, run.eventLog.first, read.at)).toBeNull();
  });

  it("is not limited by an unknown sender while a cut stops its bytes at every node", () => {
    const run = new SystemRun();
    run.local("A", "misbehaved", { kind: "unknown-sender", text: "Somebody has dialled A." });
    const before = run.eventLog.last;
    run.idle(100);
    run.isolate("A");
    const during = run.eventLog.last;
    run.idle(100);
    const blindness = (from: number) => blindnessOf(run.eventLog, from, run.eventLog.last);
    expect([before, during].map(blindness)).toEqual(["the sender of some bytes is unknown", null]);
    run.heal();
    run.idle(100);
    expect(blindness(during)).toBe("the sender of some bytes is unknown");
  });

  it("says why a datagram was lost, at both of its events", () => {
    const run = new SystemRun();
    run.lab("link", { from: "B", to: "C", settings: { loss: 0.5 } });
    run.isolate("A");
    const answers = [
      run.lose("A", "B", "blocked"),
      run.lose("B", "C", "loss"),
      run.lose("C", "B", "unreachable"),
    ].map((ends) => [...new Set(ends.map((event) => why(run, event)))]);
    expect(answers).toEqual([
      [expect.stringMatching(/^A was cut off\. 50 B from A was never delivered to B: the link was cut\.$/)],
      [expect.stringMatching(/^The link from B to C lost messages\. .* drops a share of its datagrams\.$/)],
      [expect.stringMatching(/^50 B from C was never delivered to B: .* nothing listened\.$/)],
    ]);
    expect(findings(run)).toEqual([]);
  });

  it("says that bytes were delivered, and never that they were received", () => {
    const { eventLog } = lostWrites(1).run;
    const sentences = eventLog.all.map((event) => sentenceOf(event, eventLog));
    expect(sentences.filter((sentence) => /receiv|arriv|clock/.test(sentence))).toEqual([]);
    expect(sentences).toContain("C reported the role “leader”. By the latest samples, so did A.");
    expect(sentences.join("\n")).toMatch(
      /The lab delivered “APPEND” \(50 B\) from A to B, after holding it for 1/,
    );
  });
});
