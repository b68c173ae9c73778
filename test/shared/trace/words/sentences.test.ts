import { expect, it } from "vitest";
import type { Detail } from "../../../../shared/events/event.ts";
import type { LabEventDetails } from "../../../../shared/events/names.ts";
import { sentenceOf } from "../../../../shared/trace/words/sentences.ts";
import { played } from "../../explain/causes/played.ts";
import { recorded, TraceBuilder } from "../events.ts";

/** The type makes this list whole: a new event of the lab does not compile without an entry. */
const ofLab: { readonly [Name in keyof LabEventDetails]: Detail } = {
  cluster: { nodes: ["A", "B"] },
  "node-added": { node: "A" },
  "zone-fault": { act: "kill", zone: "eu-c", nodes: ["C"] },
  "zone-latency": { ms: 2 },
  "request-sent": { node: "node-1", op: "get", key: "k" },
  "request-failed": { node: "node-1", op: "get", key: "k", ms: 5, error: "unreachable" },
  "client-times": { answers: [{ request: "r1", sentAt: 1, ms: 5 }] },
  "request-ended": { node: "node-1", op: "get", key: "k", ms: 5 },
  demonstration: { text: "Make node-1 and node-2 differ", keys: ["demo-1"] },
  "node-removed": { node: "A" },
  "node-started": { node: "A" },
  connected: { node: "A" },
  disconnected: { node: "A" },
  gap: { node: "A", events: 3 },
  "lease-ended": { node: "A" },
  "ran-late": { spans: [{ from: 1_000, to: 1_400 }] },
  "stood-still": { from: 1_000, to: 16_000, ms: 15_000 },
  kill: { node: "A" },
  pause: { node: "A" },
  resume: { node: "A" },
  stop: { node: "A" },
  restart: { node: "A" },
  settings: { node: "A", r: 1, virtualNodes: 8 },
  wipe: { node: "A" },
  disk: { node: "A", slow: 5 },
  damage: { node: "A", file: "log" },
  "disk-copy": { node: "A", label: "old" },
  "old-disk": { node: "A", of: "old" },
  exited: { node: "A", code: 0 },
  link: { from: "A", to: "B", settings: { blocked: true } },
  partition: { groups: [["A"], ["B"]] },
  heal: {},
  reset: { from: "A", to: "B", connections: 2 },
  "lose-answers": { id: 1, to: "B", after: "COMMIT" },
  "end-answer-loss": { ids: [1] },
  effect: { blocked: { "A>B": 3, "B>A": 4 }, lost: {}, delayed: { "A>C": 1 } },
  rule: { do: "drop" },
  call: { node: "A", request: { kind: "state" } },
  "end-rule": { name: "no copies" },
  clock: { node: "A", offset: -5_000, drift: 0 },
  checked: {
    result: { verdict: "holds", requests: 2, failed: 0, findings: [], unchecked: [], obstacles: [] },
  },
  "end-faults": { nodes: ["A"] },
  "load-skipped": { count: 3 },
  load: { running: true, opsPerSecond: 20 },
  capacity: { rate: 20, queue: 10 },
  "client-request": { id: "1", op: "get", key: "k", ms: 5, attempts: [{ node: "A", afterMs: 0, ms: 5 }] },
  pace: { pace: "slow" },
  "hand-mode": { on: true },
  "hand-choice": { choice: "drop", words: "copy", from: "A", to: "B", key: "cart" },
  waiting: { words: "copy", from: "A", to: "B" },
  "waiting-ended": { id: 1 },
  "wall-lag": { ms: 5_000 },
  closing: {},
  "hand-all": {},
  "hand-pass": { ms: 30_000 },
  "hand-passed": { ms: 500, until: "message" },
  step: { number: 1, words: "kill A" },
  compare: { node: "A", with: "B" },
  "property-held": { name: "one inside" },
  "workload-failed": { headline: "Value 17 never reached n3", text: "Value 17 never reached n3." },
  "property-broken": { name: "one inside", text: '"one inside" is false. A: inside; B: inside.', proof: [] },
  note: { text: "Look here." },
};

function told(name: string, detail: Detail): string {
  const trace = new TraceBuilder();
  return sentenceOf(trace.lab(name, detail), recorded(trace.events).eventLog);
}

it.each(Object.entries(ofLab))(
  "the lab's event %s is a sentence, also without its details",
  (name, detail) => {
    for (const sentence of [told(name, detail), told(name, {})]) {
      expect(sentence).toMatch(/^[A-Z].* .*\.$/);
      expect(sentence).not.toMatch(/^The lab:|undefined|null|NaN/);
    }
  },
);

it("says what a fault did, and what became of a link, a clock and the load", () => {
  const names = ["effect", "link", "clock", "load", "settings"] as const;
  expect([...names.map((name) => told(name, ofLab[name])), told("link", { from: "A", to: "B" })]).toEqual([
    "The faults in force have blocked 7 messages and delayed 1 message so far.",
    "The lab changed the link from A to B: cut.",
    "The lab set the wall clock of A: 5 s behind.",
    "The lab started a load of 20 requests a second.",
    "The lab changed the settings of A, from the next start on: R 1, 8 virtual nodes.",
    "The lab healed the link from A to B.",
  ]);
});

it("says what a limit of bandwidth is, and what a reset hit", () => {
  expect([
    told("link", { from: "A", to: "B", settings: { bandwidth: 10_000 } }),
    told("reset", ofLab.reset),
  ]).toEqual([
    "The lab changed the link from A to B: limit 10 kB/s.",
    "The lab reset 2 connections on the link from A to B.",
  ]);
});

it("names versions by their values, and never by their dots", () => {
  const { eventLog, find } = played("07-siblings-or-last-write-wins");
  const siblings = played("old/07-siblings-and-their-repair");
  expect(sentenceOf(find("kind:discarded")[0]!, eventLog)).toMatch(/discarded “milk” .* lost to “bread”/);
  expect(sentenceOf(siblings.find("kind:conflict")[0]!, siblings.eventLog)).toMatch(
    /“(red|blue)” and “(red|blue)”/,
  );
  for (const stored of find("kind:stored")) expect(sentenceOf(stored, eventLog)).toMatch(/stored “[a-z +]+”/);
});
