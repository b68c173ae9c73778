import { describe, expect, it } from "vitest";
import {
  formOf,
  replicationProblem,
  settingsFrom,
} from "../../../../../renderer/kinds/store/new-cluster/replication.ts";

const firstReplication = formOf({});

describe("the replication part of a new cluster", () => {
  it("sends nothing while all is as usual", () => {
    expect(settingsFrom(firstReplication)).toEqual({ autoCleanup: true });
    expect(replicationProblem(firstReplication)).toBeNull();
  });

  it("begins with the settings of the running cluster", () => {
    const chosen = {
      hints: false,
      autoCleanup: true,
      antiEntropyInterval: 0,
      consistency: "strong",
      raft: { voters: 3 },
      conflicts: { "cart:": "set" },
    } as const;
    expect(settingsFrom(formOf(chosen))).toEqual(chosen);
  });

  it("sends what differs, times in milliseconds, strategies by prefix", () => {
    const form = {
      ...firstReplication,
      autoCleanup: false,
      sloppy: true,
      antiEntropy: "2.5",
      conflicts: [
        { prefix: "cart:", strategy: "set" },
        { prefix: "", strategy: "last-write-wins" },
      ],
    } as const;
    expect(settingsFrom(form)).toEqual({
      sloppy: true,
      antiEntropyInterval: 2_500,
      conflicts: { "cart:": "set", "": "last-write-wins" },
    });
  });

  it("says what is wrong before it is sent", () => {
    const twice = [
      { prefix: "a", strategy: "set" },
      { prefix: "a", strategy: "max" },
    ] as const;
    expect(replicationProblem({ ...firstReplication, conflicts: twice })).toMatch(/“a” has two strategies/);
    for (const antiEntropy of ["", "often", "-1", "Infinity"])
      expect(replicationProblem({ ...firstReplication, antiEntropy })).toMatch(/a number of seconds/);
  });
});
