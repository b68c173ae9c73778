/** The log refuses what would break Raft's guarantees. A sound group never asks for it. */
import { expect, it } from "vitest";
import { RaftLog } from "../../../../../shared/kinds/store/raft/log.ts";
import type { LogBase, Stored } from "../../../../../shared/kinds/store/raft/types.ts";

const baseAt = (index: number) => ({ index, term: 0, configuration: {} }) as LogBase;
const never = () => expect.unreachable("The log has gone on.");

/** Three entries of term 2, of which two are committed. Nothing may be saved or applied. */
function log(): RaftLog<string> {
  const entries = ["a", "b", "c"].map((command) => ({ term: 2, command }));
  const effects = { sizeOf: () => 1, saveEntries: never, installSnapshot: never, apply: never };
  return new RaftLog({ base: baseAt(0), entries, applied: 2 } as unknown as Stored<string>, effects);
}

it.each<[string, (own: RaftLog<string>) => void, RegExp]>([
  ["a commit beyond its end", (own) => own.commitTo(4), /Entry 4 is called committed, but the log ends at 3/],
  ["a snapshot of applied entries", (own) => own.install(baseAt(2)), /would undo entries .* up to 2/],
  [
    "an entry of an earlier term",
    (own) => own.append([{ term: 1 }]),
    /Entry 4 of term 1 follows one of term 2/,
  ],
  ["another entry at a committed index", (own) => own.merge(1, [{ term: 3 }]), /Entry 2 was committed/],
])("refuses %s, and stays as it was", (_, change, why) => {
  const own = log();
  expect(() => change(own)).toThrow(why);
  expect([own.commit, own.lastIndex, own.lastTerm]).toEqual([2, 3, 2]);
});
