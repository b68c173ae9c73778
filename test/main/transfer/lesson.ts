/** A small lesson with a question and a change, for the tests of what is handed out. */
export const tinyLesson = `name: Two <b>copies</b> & more
setting: A and B hold a key.
predict: What does B read?
choices: [v1, Nothing]
right: v1
answer: B reads v1 → ⟨1,0⟩ ≠ ⟨0,1⟩.
rarePaths: false
cluster: { nodes: [A, B], n: 2, r: 1, w: 2 }
steps:
  - do: { put: { node: A, key: k, value: v1 } }
    caption: A writes v1.
  - do: { get: { node: B, key: k, as: read } }
label:
  asked: { node: A, name: request, op: put }
  answered: { node: B, name: reply, op: get }
expect:
  - operations: { as: read, value: v1, count: 1 }
proof: { look: [answered] }
changes:
  - instead: B asks itself
    what: B asks both
    set: { cluster.r: 2 }
    answer: It reads the same.
    proof: { look: [answered] }
    expect:
      - operations: { as: read, value: v1, count: 1 }
`;

export const tinyCaptions = [
  "Two <b>copies</b> & more",
  "What does B read?",
  "A writes v1.",
  "B reads v1 → ⟨1,0⟩ ≠ ⟨0,1⟩.",
  "It reads the same.",
];

/** The same lesson, with an expectation that is violated. */
export const violatedLesson = tinyLesson.replace("expect:\n", "expect:\n  - order: [answered, asked]\n");

/** The file `greeting.ts` of `ownLesson`. */
export const ownAlgorithm = `import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["A", "B"],
  options: { answers: false },
  state: () => ({}),
  actions: { greet({ send }) { send("B", "HELLO", {}); } },
  on: { HELLO({ send, options }) { if (options.answers) send("A", "HI", {}); }, HI() {} },
});
`;

/** A lesson whose change needs its author's code. */
export const ownLesson = `name: A greeting
predict: Does B answer?
answer: B is silent.
rarePaths: false
cluster: { kind: ./greeting.ts, nodes: [A, B], settings: { options: { answers: false } } }
steps:
  - do: { act: { node: A, action: greet } }
    caption: A greets B.
    look: [greeted]
end: 1s
label:
  greeted: { node: B, type: receive }
expect:
  - event: { node: A, type: receive, count: 0 }
proof: { look: [greeted] }
changes:
  - instead: B is rude
    what: B is polite
    set: { cluster.settings.options.answers: true }
    answer: B answers.
    proof: { look: [greeted] }
    expect:
      - event: { node: A, type: receive, count: 1 }
`;
