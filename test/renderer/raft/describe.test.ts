/** What the Raft view says of a group whose nodes the lab does not all hear. */
import { expect, it } from "vitest";
import { describeGroup } from "../../../renderer/raft/describe.ts";
import { modelAt } from "../../../shared/trace/model.ts";
import { groupsOf } from "../../../shared/trace/store/raft/groups.ts";
import { Watched } from "../../shared/trace/store/divergence/watched.ts";

const watched = Watched.of(["A", "B", "C"], { consistency: "strong" });
const joined = watched.history.first - 1;
watched.lab.put("A", "key", "value");
watched.lab.run(1_000);
const { node, term } = groupsOf(modelAt(watched.history, null))[0]!.leader!;

function saidWithoutLeader(from: number): string {
  const lost = [from, "disconnected", { node }] as const;
  const history = watched.joinedAt(joined, [lost], (event) => event.node === node && event.at > from);
  return describeGroup(groupsOf(modelAt(history, null))[0]!);
}

it("does not say that a node still leads when the lab has lost it", () => {
  expect(saidWithoutLeader(watched.history.last)).toContain(
    `${node} led term ${term} when the lab last heard it.`,
  );
});

it("does not say that nobody leads when the lab has never heard the leader", () => {
  expect(saidWithoutLeader(joined)).toContain("None of the nodes that the lab hears leads.");
});
