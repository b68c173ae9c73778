/** Of the lessons about the bully election, primary-backup, reliable broadcast and the generals. */
import { type Mutant, stepsOf, without } from "./change.ts";

export const classics: readonly Mutant[] = [
  {
    file: "40-bully-election.yaml",
    because: "N1 does not hear N2",
    change: (source) => void (stepsOf(source)[0]!.do = { rule: { do: "drop", from: "N2", to: "N1" } }),
    violates: [1, 2],
  },
  {
    file: "41-primary-backup.yaml",
    because: "the primary is only cut off",
    change(source) {
      stepsOf(source)[2]!.do = [{ isolate: "A" }, { act: { node: "A", action: "write", value: "eggs" } }];
      stepsOf(source).push({ after: "5s", do: { note: "Both are alone." } });
    },
    violates: [1, 2, 3, 4],
  },
  {
    file: "42-reliable-broadcast.yaml",
    because: "nobody relays",
    change: ({ cluster }) => void (cluster.settings = { options: { relay: false } }),
    violates: [1, 2],
  },
  {
    file: "43-two-generals.yaml",
    because: "no message is lost",
    change: (source) => without(source, "rule"),
    violates: [1, 2, 3],
  },
  {
    file: "44-byzantine-generals.yaml",
    because: "nobody lies",
    change: (source) => without(source, "betray"),
    violates: [1, 2],
  },
  {
    file: "44-byzantine-generals.yaml",
    because: "the reports never arrive",
    change: (source) => without(source, "end-rule"),
    violates: [3],
  },
];
