/**
 * Mistakes that other Raft libraries made and corrected. Each test names what it prevents. Those that concern the disk
 * or the wall clock are in ../strong/mistakes.test.ts.
 */
import { describe, expect, it } from "vitest";
import { AmnesiaError } from "../../../../../shared/kinds/store/raft/errors.ts";
import { Group, type Letter, timeout } from "./group.ts";

/** `a` leads, has compacted x, y and z, and `c` has none of them. */
function withCompactedLeader() {
  const group = new Group("abc").elect("a");
  group.connect("ab");
  group.write("a", "x", "y", "z");
  group.compact("a");
  group.connect();
  return group;
}

const numbers = (letters: Letter[]) => letters.map(({ message }) => "number" in message && message.number);

describe("liveness", () => {
  it("a longer log and a higher term do not block each other: a rejected pre-vote carries the term", () => {
    const group = new Group("abc");
    group.load("a", 1, "111");
    group.load("b", 5, "1");
    group.connect("ab");
    group.run(6 * timeout);
    expect(group.at("a")).toMatchObject({ role: "leader", term: 6 });
  });

  it("granting a pre-vote changes neither term, vote nor timer", () => {
    const group = new Group("abc");
    const { deadline } = group.at("b");
    group.at("b").receive("a", { kind: "PRE_VOTE", term: 7, round: 1, lastIndex: 0, lastTerm: 0 });
    expect(group.mail).toMatchObject([{ message: { granted: true } }]);
    expect(group.at("b")).toMatchObject({ term: 0, vote: null, deadline });
  });

  it("a leader without a quorum does not keep a bridge node from voting, by entries or by reads", () => {
    const group = new Group("abcde").elect("a");
    group.connect("ab", "bcd");
    for (let elapsed = 0; elapsed < 1_500; elapsed += 10) {
      group.at("a").propose(["x"]);
      group.read("a");
      group.run(10);
    }
    expect(group.leaders).toMatch(/^[bcd]$/);
  });

  it("a pre-candidate does not remember its leader and refuse others", () => {
    const group = new Group("abc").elect("a");
    group.connect("bc");
    for (const name of "cb") group.at(name).campaign();
    expect(group.at("c").leader).toBeNull();
    group.settle();
    expect(group.at("b").role).toBe("leader");
  });

  it("the vote of a transfer is not refused by members that still hear the leader", () => {
    const group = new Group("abcde", { lease: true }).elect("a");
    group.at("c").receive("b", { kind: "VOTE", term: 2, transfer: false, lastIndex: 1, lastTerm: 1 });
    expect(group.at("c").term).toBe(1);
    group.at("a").transfer("b");
    group.settle();
    expect(group.leaders).toBe("b");
  });

  it("a promoted learner that lacks its promotion says that it is not ready, and the leader goes on", () => {
    const group = new Group("abc", { learners: "d" }).elect("a");
    group.connect("abc");
    group.reconfigure("a", "abcd");
    group.settle();
    group.connect();
    group.at("a").transfer("d");
    expect(group.hold("TIMEOUT_NOW")).toEqual([]);
    group.at("d").receive("a", { kind: "TIMEOUT_NOW", term: 1, lastIndex: 3, lastTerm: 1 });
    expect(group.mail).toMatchObject([{ message: { kind: "NOT_READY" } }]);
    group.settle();
    expect(group.at("a").propose(["x"])).toBeNull();
  });

  it("late ticks do not shift the rhythm of heartbeats", () => {
    const group = new Group("abc").elect("a");
    const { deadline } = group.at("a");
    group.now = deadline + 20;
    group.at("a").tick();
    expect(group.at("a").deadline).toBe(deadline + timeout / 4);
  });
});

describe("safety", () => {
  it("an acknowledgement from before the log was cut back does not count", () => {
    const group = new Group("abcde").elect("a");
    group.connect("ab");
    group.at("a").propose(["x", "y", "z"]);
    group.deliver(group.hold("APPEND"));
    const old = group.hold("APPEND_ACK");
    group.connect("acde");
    group.elect("c").elect("a");
    group.connect("ac");
    group.write("a", "new");
    expect([group.terms("a"), old[0]!.message]).toMatchObject(["1233", { match: 4 }]);
    group.connect();
    group.deliver(old);
    expect(group.applied("a")).toEqual([]);
  });

  it.each(["b", "c", "d", "e"])("two of five do not commit, when the second is %s", (second) => {
    const group = new Group("abcde").elect("a");
    group.connect(`a${second}`);
    group.write("a", ..."0123456789".split(""));
    expect(group.applied("a")).toEqual([]);
  });

  it("a late rejection does not move a follower's progress backwards", () => {
    const group = new Group("ab").elect("a");
    for (const command of "xy") group.at("a").propose([command]);
    const [first, second] = group.hold("APPEND") as [Letter, Letter];
    group.deliver([second, first, second]);
    const late = group.hold("APPEND_REJECT");
    group.settle();
    group.deliver(late);
    expect([late.length, group.mail]).toEqual([1, []]);
    expect(group.at("a").leading!.followers.get("b")).toMatchObject({ match: 3, mode: "pipeline" });
  });

  it("acknowledgements in the other order do not keep an entry from being committed", () => {
    const group = new Group("abcde").elect("a");
    group.connect("abc");
    for (const command of "xy") group.at("a").propose([command]);
    for (const follower of "bc") {
      group.deliver(group.hold("APPEND", follower));
      group.deliver(group.hold("APPEND_ACK").toReversed());
    }
    expect(group.applied("a")).toEqual(["x", "y"]);
  });

  it("a leader that has compacted its whole log does not leave an unknown follower behind", () => {
    const group = withCompactedLeader();
    group.connect("ab");
    group.restart("a");
    group.elect("a").compact("a");
    expect(group.terms("a")).toBe("");
    group.connect();
    group.run(timeout);
    expect(group.applied("c")).toEqual(["x", "y", "z"]);
  });

  it("a configuration does not outlive its entry when a snapshot replaces the log", () => {
    const group = new Group("abc").elect("a");
    group.connect("bc");
    group.write("a", "1", "2", "3", "4");
    group.reconfigure("a", "a");
    group.elect("b").compact("b");
    group.connect();
    group.run(timeout);
    expect(group.at("a").log).toMatchObject({
      base: { index: 2 },
      configuration: { voters: ["a", "b", "c"], outgoing: [] },
    });
  });

  it("a snapshot with another entry at a committed index is not accepted", () => {
    const group = new Group("abc").elect("a");
    group.run(timeout);
    const base = { ...group.at("b").log.baseAt(1), term: 2 };
    const snapshot = {
      kind: "SNAPSHOT" as const,
      term: 2,
      transfer: 1,
      base,
      number: 0,
      total: 1,
      chunk: ["forged"],
    };
    expect(() => group.at("b").receive("c", snapshot)).toThrow("Entry 1 was committed with term 1");
  });

  it("a snapshot does not cut a log that goes further", () => {
    const group = new Group("abc").elect("a");
    group.write("a", "x", "y");
    const base = group.at("a").log.baseAt(2);
    group
      .at("b")
      .receive("a", { kind: "SNAPSHOT", term: 1, transfer: 1, base, number: 0, total: 1, chunk: ["x"] });
    expect([group.terms("b"), group.applied("b")]).toEqual(["111", ["x"]]);
  });

  it("a restart between two chunks does not install half a snapshot", () => {
    const group = withCompactedLeader();
    group.run(timeout, () =>
      group.mail.some(({ message }) => message.kind === "SNAPSHOT" && message.number === 2),
    );
    expect(group.applied("c")).toEqual([]);
    group.restart("c");
    group.run(timeout);
    expect(group.applied("c")).toEqual(["x", "y", "z"]);
  });

  it("the chunks after the first leave together, and after a loss only the first missing one", () => {
    const group = withCompactedLeader();
    const untilChunk = (number: number) => group.run(timeout, () => numbers(group.mail).includes(number));
    untilChunk(1);
    const chunks = group.hold("SNAPSHOT");
    expect(numbers(chunks)).toEqual([1, 2]);
    group.deliver(chunks.slice(1));
    untilChunk(1);
    expect(numbers(group.hold("SNAPSHOT"))).toEqual([1]);
    group.run(timeout);
    expect(group.applied("c")).toEqual(["x", "y", "z"]);
  });

  it("the log is kept for a follower that has fallen silent during its snapshot, up to a limit", () => {
    const group = withCompactedLeader();
    group.run(timeout, () => group.mail.some(({ message }) => message.kind === "SNAPSHOT"));
    group.connect("ab");
    group.write("a", "12345", "67890");
    group.run(4 * timeout);
    group.compact("a", 10);
    expect(group.terms("a")).toHaveLength(2);
    group.compact("a", 9);
    expect(group.terms("a")).toBe("");
    group.connect();
    group.run(2 * timeout);
    expect(group.applied("c")).toEqual(group.applied("a"));
  });

  it("the election timer grows after failed elections, and is short again after a term with a commit", () => {
    const group = new Group("abc");
    group.passes = ({ message }) => message.kind !== "VOTE_REPLY";
    const waits = Array.from({ length: 6 }, () => group.elect("a").at("a").timers.patience / timeout);
    expect(waits).toEqual([1, 1, 2, 4, 8, 8]);
    group.connect();
    group.elect("a").write("a", "x");
    expect(group.at("a").timers.heartbeat).toBe(timeout / 4);
    group.at("a").transfer("b");
    group.settle();
    expect([group.leaders, group.at("b").timers.patience]).toEqual(["b", timeout]);
  });

  it("an old round of pre-votes starts no campaign, and a leader starts no election", () => {
    const group = new Group("abc");
    group.at("a").campaign();
    group.deliver(group.hold("PRE_VOTE"));
    const old = group.hold("PRE_VOTE_REPLY");
    group.at("a").campaign();
    group.deliver(old);
    expect(group.at("a").role).toBe("pre-candidate");
    group.settle();
    group.deliver(old);
    group.at("a").campaign();
    expect(group.at("a")).toMatchObject({ role: "leader", term: 1 });
  });

  it.each(["propose", "read"])(
    "a leader that wakes from a pause does not %s before its overdue tick",
    (what) => {
      const group = new Group("abc", { lease: true }).elect("a");
      group.now += 2 * timeout;
      const refusal = what === "read" ? group.at("a").read(() => {}) : group.at("a").propose(["x"]);
      expect(refusal).toEqual({ kind: "not-leader", leader: null });
    },
  );

  it("a learner that is added again with an empty disk is not told a commit beyond its log", () => {
    const group = new Group("a", { learners: "b" }).elect("a");
    group.write("a", "x");
    group.reconfigure("a", "a");
    group.install("b");
    group.reconfigure("a", "a", "b");
    group.hold("APPEND");
    group.run(timeout);
    expect(group.applied("b")).toEqual(["x"]);
  });

  it("a member that lost acknowledged entries does not go on as if it had them", () => {
    const group = new Group("abc").elect("a");
    group.install("b");
    expect(() => group.run(timeout)).toThrow(AmnesiaError);
  });

  it("two leaders of one term do not go unnoticed", () => {
    const group = new Group("abc").elect("a");
    expect(() => group.at("b").receive("c", { kind: "COMMIT", term: 1, commit: 1 })).toThrow(
      "a and c both lead term 1",
    );
  });
});
