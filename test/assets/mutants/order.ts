/** Of the demonstrations about order, clocks and failure detection. */
import { type Mutant, reorder, replace, stepsOf, tampered, without } from "./change.ts";

export const order: readonly Mutant[] = [
  {
    file: "01-happens-before.yaml",
    because: "e comes after m2",
    change(source) {
      const [first, ...others] = stepsOf(source);
      others.at(-1)!.do = first!.do;
      source.steps = others;
    },
    violates: [1, 3, 4],
  },
  {
    file: "01-happens-before.yaml",
    because: "B sends m2 before m1 arrives",
    change: (source) => reorder(source, [0, 3, 1, 2, 4]),
    violates: [1, 2, 4],
  },
  {
    file: "03-clocks-lie.yaml",
    because: "B's clock is right",
    change: (source) => without(source, "clock"),
    violates: [2, 3],
  },
  {
    file: "03-clocks-lie.yaml",
    because: "the reply comes first",
    change: (source) => reorder(source, [1, 0, 2]),
    violates: [1],
  },
  {
    file: "03-clocks-lie.yaml",
    because: "the core forgets its logical clocks between two events",
    tamper: (record) =>
      tampered(record, ({ node, name }) =>
        node === "B" && name === "broadcast" ? { lamport: 0, vector: {} } : undefined,
      ),
    violates: [4, 5],
  },
  {
    file: "04-lamport-is-not-enough.yaml",
    because: "A tells B before b",
    change(source) {
      source.steps = [
        { do: [{ local: { node: "A", text: "a" } }, { tell: { node: "A", to: "B", text: "m" } }] },
        {
          when: { event: { node: "B", type: "receive", name: "TELL" } },
          do: { local: { node: "B", text: "b" } },
        },
      ];
      source.label!["b"] = { node: "B", name: "event", text: "b" };
    },
    violates: [1, 2, 3],
  },
  {
    file: "52-vector-clocks.yaml",
    because: "m2 goes to B",
    change: (source) => replace(source, '"to":"C","text":"m2"', '"to":"B","text":"m2"'),
    violates: [1, 2, 4],
  },
  {
    file: "52-vector-clocks.yaml",
    because: "m1 goes to C",
    change: (source) => replace(source, '"to":"B","text":"m1"', '"to":"C","text":"m1"'),
    violates: [1, 2, 3],
  },
  {
    file: "18-crash-amnesia.yaml",
    because: "the clock is on disk",
    change(source) {
      source.cluster.clocks = "durable";
    },
    violates: [3, 4],
  },
  {
    file: "18-crash-amnesia.yaml",
    because: "A is not started again",
    change: (source) => without(source, "restart"),
    violates: [1, 2],
  },
  {
    file: "18-crash-amnesia-cured.yaml",
    because: "the clock is in memory",
    change(source) {
      source.cluster.clocks = "memory";
    },
    violates: [3, 4],
  },
  {
    file: "18-crash-amnesia-cured.yaml",
    because: "A is not started again",
    change: (source) => without(source, "restart"),
    violates: [1, 2],
  },
  {
    file: "02-reply-before-question.yaml",
    because: "no link is slow",
    change: (source) => without(source, "rule", "end-rule"),
    violates: [2, 3],
  },
  {
    file: "02-reply-before-question.yaml",
    because: "the reply comes first",
    change: (source) => reorder(source, [1, 0, 2]),
    violates: [1, 2, 3],
  },
  {
    file: "05-fifo-is-not-causal.yaml",
    because: "no link is slow",
    change: (source) => without(source, "rule", "end-rule"),
    violates: [3, 4],
  },
  {
    file: "05-fifo-is-not-causal.yaml",
    because: "only the first of A's posts is late, and nobody keeps any order",
    change(source) {
      replace(source, '"from":"A"', '"from":"A","times":1');
      replace(source, '"order":"fifo"', '"order":"unordered"');
    },
    violates: [1, 3],
  },
  {
    file: "05-fifo-is-not-causal.yaml",
    because: "the comment comes first",
    change: (source) => reorder(source, [1, 0, 2]),
    violates: [2, 3, 4],
  },
  {
    file: "17-dead-paused-or-cut-off.yaml",
    because: "the pause is short",
    change(source) {
      const [, , , resume] = stepsOf(source);
      resume!.when = { event: { node: "A", name: "member", about: "B", status: "suspect" } };
    },
    violates: [1, 2],
  },
];
