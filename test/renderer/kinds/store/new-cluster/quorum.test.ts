import { expect, it } from "vitest";
import { countProblem } from "../../../../../renderer/shell/new-cluster.tsx";
import { quorumProblem, quorumHint } from "../../../../../renderer/kinds/store/new-cluster/replication.ts";

const quorum = (n: number, r: number, w: number) => ({ n, r, w });

it("refuses of a new cluster what the lab refuses, and nothing else", () => {
  expect(quorumProblem(quorum(3, 2, 2))).toBeNull();
  expect(countProblem(2)).toBeNull();
  expect(quorumProblem(quorum(3, 4, 2))).toMatch(/from 1 to n = 3/);
  expect(countProblem(0)).toMatch(/1 to 32/);
  expect(quorumProblem(quorum(Number.NaN, 1, 1))).toMatch(/whole number/);
});

it("says what follows from a quorum", () => {
  expect(quorumHint(5, quorum(3, 2, 2))).toMatch(/^R \+ W is larger/);
  expect(quorumHint(5, quorum(3, 1, 1))).toMatch(/may miss an acknowledged write/);
  expect(quorumHint(2, quorum(3, 2, 2))).toBe("With 2 nodes there are 2 of 3 replicas until you add more.");
  expect(quorumHint(1, quorum(3, 1, 2))).toBe(
    "Writes wait for 2 replicas: with 1 node they fail until you add more.",
  );
});
