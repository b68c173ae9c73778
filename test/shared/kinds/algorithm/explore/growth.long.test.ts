/** Every wrong algorithm and its correction, with no bound set. docs/algorithms.md lists the wrong ones that are missed. */
import { describe, expect, it } from "vitest";
import { usualBudget } from "../../../../../shared/kinds/algorithm/explore/growth.ts";
import { algorithmNamed, allWrong, corrected, rulesFor } from "../../../../published/published.ts";
import { twins } from "../twins.ts";
import { explored } from "./explored.ts";

const missed: Record<string, string> = {
  "kafka-zombie-follower.js": "holds",
  "paxos-accept.js": "holds",
  "raft-figure-8.js": "holds",
  "raft-membership.js": "holds",
  "raft-old-reply.js": "holds",
  "zab-epoch-first.js": "holds",
  "raft-late-snapshot.js": "unknown",
  "bully-election": "unknown",
};

/** Corrections with a handler that no run within the budget reaches. */
const withUnreached = ["three-phase-commit.js", "raft-late-snapshot.js"];

const names = [...Object.keys(twins), ...allWrong().map(({ file }) => file)];

describe.each(names)("%s", { timeout: 900_000 }, (name) => {
  it(`gives "${missed[name] ?? "violated"}" when it is wrong`, () => {
    const rules = rulesFor(algorithmNamed(name), twins[name]?.[0]);
    expect(explored(rules, {}, usualBudget).verdict).toBe(missed[name] ?? "violated");
  });

  it("holds when it is correct, if an exploration can cover it", () => {
    const rules = rulesFor(algorithmNamed(name), name in twins ? {} : corrected);
    const { verdict, needs } = explored(rules, {}, usualBudget);
    const isCovered = rules.maxDelay === null && needs.length === 0 && !withUnreached.includes(name);
    expect(verdict).toBe(isCovered ? "holds" : "unknown");
  });
});
