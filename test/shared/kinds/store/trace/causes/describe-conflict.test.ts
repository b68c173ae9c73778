import { expect, it } from "vitest";
import { describeConflict } from "../../../../../../shared/kinds/store/trace/causes/describe-conflict.ts";
import { remark } from "../../../../../../shared/explain/claims/sentence.ts";
import { Inquiry } from "../../../../../../shared/explain/explanation.ts";
import { asKey, type RequestId } from "../../../../../../shared/ids.ts";
import { proofOf } from "../../../../../../shared/kinds/store/trace/conflict.ts";
import { recorded, TraceBuilder } from "../../../../trace/events.ts";

type Act = (trace: TraceBuilder) => unknown;
const key = asKey("cart");
const of = (request: string) => ({ op: "put", key, request: request as RequestId }) as const;

interface Story {
  readonly before?: Act;
  readonly between?: Act;
  readonly after?: Act;
  /** What the second client had read. */
  readonly context?: string[];
  /** The value that last-write-wins has dropped. */
  readonly discarded?: "milk" | "eggs";
}

/** A client writes milk at A, whose copy leaves for B. Another writes eggs at B. */
function explained({ before, between, after, context, discarded }: Story): string[] {
  const trace = new TraceBuilder();
  before?.(trace);
  trace.local("A", "request", { ...of("one"), detail: { value: "milk" } });
  trace.local("A", "stored", { ...of("one"), detail: { dot: "A:436", dots: ["A:436"] } });
  trace.send("A", "B", "copy", of("one"));
  between?.(trace);
  trace.local("B", "request", { ...of("two"), detail: { value: "eggs", ...(context && { context }) } });
  trace.local("B", "stored", { ...of("two"), detail: { dot: "B:9", dots: ["B:9"] } });
  after?.(trace);
  const { eventLog, causality } = recorded(trace.events);
  const proof = proofOf(
    eventLog,
    causality,
    key,
    discarded === "milk" ? ["A:436", "B:9"] : ["B:9", "A:436"],
  )!;
  const inquiry = new Inquiry(eventLog, causality);
  const draft = describeConflict(inquiry, proof, discarded && remark("It is discarded."));
  const { sentences } = inquiry.checked({ ...draft, question: "" });
  expect(inquiry.refuted).toEqual([]);
  return [draft.answer[0]!.words, ...sentences.map(({ words }) => words)];
}

const cut: Act = (trace) => trace.lab("partition", { groups: [["A"], ["B"]], cut: ["A>B", "B>A"] });
const arrives: Act = (trace) => [
  trace.receive("B", "copy", of("one")),
  trace.local("B", "stored", { ...of("one"), detail: { dot: "A:436" } }),
];
const readsNothing: Act = (trace) => {
  const read = { ...of("read"), op: "get" } as const;
  trace.local("B", "request", read);
  trace.local("B", "reply", { ...read, detail: { ok: true, context: [] } });
};

it("begins with the cut, also when the second client had read nothing", () => {
  const cause = "A partition separated them, so neither write knew of the other.";
  const chain = ["The lab partitioned the network: A | B.", "A client wrote “milk” at A."];
  expect(explained({ before: cut })).toEqual([
    cause,
    ...chain,
    "A client wrote “eggs” at B, which did not have “milk” yet.",
  ]);
  expect(explained({ before: cut, between: readsNothing, context: [] })).toEqual([
    cause,
    ...chain,
    "A client wrote “eggs” at B, as a blind write that replaces nothing.",
  ]);
});

it.each<[string, Story]>([
  [
    "B was down when A could have told it",
    { before: (trace) => trace.lab("kill", { node: "B" }), between: (trace) => trace.restart("B", "keep") },
  ],
  [
    "The link from A to B was blocked",
    { before: (trace) => trace.lab("link", { from: "A", to: "B", settings: { blocked: true } }) },
  ],
  ["The second write did not have “milk” in its context", { before: cut, context: [] }],
  ["The second write did not have “milk” in its context", { before: cut, context: [], discarded: "milk" }],
  ["A partition separated them", { before: cut, context: [], discarded: "eggs" }],
  ["The message from A to B was lost", { between: (trace) => trace.lost("copy", "loss") }],
  ["B took “eggs” before it had “milk”, which arrived 1 ms later", { after: arrives }],
  ["The second write did not have “milk” in its context", { between: arrives, context: ["A:1"] }],
  [
    "The second write did not have “milk” in its context",
    { before: cut, between: (trace) => [trace.lab("heal", {}), arrives(trace)], context: [] },
  ],
])("begins with the real cause: %s", (cause, story) => {
  expect(explained(story)[0]!.slice(0, cause.length)).toBe(cause);
});

it.each([
  ["delete", "B", "Neither the deletion made at A nor the deletion made at B replaces"],
  ["delete", "A", "Neither the first deletion nor the second deletion replaces"],
  ["put", "B", "Neither “milk” written at A nor “milk” written at B replaces"],
] as const)("tells a %s at A from an equal one at %s", (op, second, words) => {
  const trace = new TraceBuilder();
  const dots = ["A:1", `${second}:2`] as const;
  for (const dot of dots) {
    const detail = { context: [], ...(op === "put" && { value: "milk" }) };
    trace.local(dot[0]!, "request", { ...of(dot), op, detail });
    trace.local(dot[0]!, "stored", { ...of(dot), op, detail: { dot, dots: [dot] } });
  }
  const { eventLog, causality } = recorded(trace.events);
  const { answer } = describeConflict(
    new Inquiry(eventLog, causality),
    proofOf(eventLog, causality, key, dots)!,
  );
  expect(answer.at(-1)!.words).toContain(words);
});
