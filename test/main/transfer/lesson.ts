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
