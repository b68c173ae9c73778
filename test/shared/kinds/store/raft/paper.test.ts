/** The rules of the Raft paper (Ongaro and Ousterhout 2014) and of the thesis (Ongaro 2014), by section. */
import { describe, expect, it } from "vitest";
import { inFlightMessagesMax } from "../../../../../shared/kinds/store/raft/progress.ts";
import { Group, timeout } from "./group.ts";

describe("paper §5.2, elections", () => {
  it.each(["a", "ab", "abc", "abcde"])("the voters %s elect one leader and keep it", (voters) => {
    const group = new Group(voters);
    group.run(40 * timeout);
    expect(group.leaders).toHaveLength(1);
    for (const name of voters) expect(group.at(name)).toMatchObject({ term: 1, leader: group.leaders });
  });

  it("a vote outlives a restart", () => {
    const group = new Group("abc", { preVote: false });
    group.connect("ab");
    group.elect("a", () => group.leaders === "a");
    group.restart("b");
    group.connect("bc");
    group.elect("c");
    expect(group.at("c")).toMatchObject({ role: "candidate", term: 1 });
  });

  it("a leader that steps down keeps its vote of that term", () => {
    const group = new Group("abc").elect("a");
    group.connect("a");
    group.run(3 * timeout);
    expect(group.disks.get("a")).toMatchObject({ term: 1, vote: "a" });
    expect(group.leaders).toBe("");
  });

  it("a refused candidate does not restart the timer of a better one", () => {
    const group = new Group("abc", { preVote: false });
    group.load("b", 1, "1");
    group.load("a", 1, "");
    group.connect("ab");
    group.elect("a");
    expect(group.at("b").deadline).toBeLessThanOrEqual(group.now);
  });
});

describe("paper §5.3, replication", () => {
  it("the leader repairs all the logs of figure 7", () => {
    const group = new Group("Labcdef");
    const logs = {
      L: "1114455666",
      a: "111445566",
      b: "1114",
      c: "11144556666",
      d: "111445566677",
      e: "1114444",
      f: "11122233333",
    };
    for (const [name, terms] of Object.entries(logs)) group.load(name, 7, terms);
    const rejections: string[] = [];
    group.onSend = ({ from, message }) => void (message.kind === "APPEND_REJECT" && rejections.push(from));
    group.elect("L");
    for (const name of Object.keys(logs)) expect(group.terms(name)).toBe("11144556668");
    expect(rejections).toEqual(["a", "b", "e", "f"]);
  });

  it("a late append does not cut entries that were acknowledged since", () => {
    const group = new Group("abc").elect("a");
    group.at("a").propose(["x"]);
    const copies = [...group.mail];
    group.write("a", "y");
    group.deliver(copies);
    expect(group.terms("b")).toBe("111");
  });

  it("a heartbeat does not commit the entries of an old leader", () => {
    const group = new Group("abc").elect("a");
    group.connect("bc");
    group.write("a", "lost");
    group.elect("b").write("b", "kept");
    group.passes = ({ message }) => message.kind !== "APPEND";
    group.run(timeout);
    expect(group.at("a").leader).toBe("b");
    expect(group.applied("a")).toEqual([]);
  });

  it("a follower refuses a proposal and names the leader", () => {
    expect(new Group("abc").elect("a").at("b").propose(["x"])).toEqual({ kind: "not-leader", leader: "a" });
  });
});

describe("paper §5.4, safety", () => {
  it.each([
    ["11", "111", ""],
    ["111", "2", ""],
    ["2", "111", "a"],
    ["11", "11", "a"],
  ])("with the log %s against %s, the leader is '%s'", (own, others, leader) => {
    const group = new Group("ab", { preVote: false });
    group.load("a", 2, own);
    group.load("b", 2, others);
    expect(group.elect("a").leaders).toBe(leader);
  });

  it("figure 8: an entry of an earlier term on a majority is not committed, and is replaced", () => {
    const group = new Group("abcde", { batch: 1 });
    for (const [name, terms] of Object.entries({ a: "12", b: "1", c: "1", d: "1", e: "13" }))
      group.load(name, 3, terms);
    group.connect("abc");
    group.elect("a", () => group.at("a").leading?.followers.get("c")?.match === 2);
    expect(["b", "c"].map((name) => group.terms(name))).toEqual(["12", "12"]);
    expect(group.at("a").log.commit).toBe(0);
    group.connect("bcde");
    group.elect("e").elect("e");
    expect(group.terms("b")).toBe("135");
  });
});

describe("thesis §4, members", () => {
  it("a learner gets the log, but neither counts nor campaigns", () => {
    const group = new Group("abc", { learners: "d" }).elect("a");
    group.connect("ad");
    group.write("a", "x");
    group.run(10 * timeout);
    expect([group.terms("d"), group.applied("a"), group.at("d").role]).toEqual(["11", [], "follower"]);
  });

  it.each(["abc", "ade"])("a joint configuration commits nothing with only %s", (side) => {
    const group = new Group("abc", { learners: "de" }).elect("a");
    group.connect(side);
    expect(group.reconfigure("a", "ade")).toBeNull();
    group.write("a", "x");
    expect(group.applied("a")).toEqual([]);
    expect(group.reconfigure("a", "abc")).toEqual({ kind: "busy" });
  });

  it("a new leader changes no members before it has committed in its term", () => {
    const group = new Group("abc");
    group.elect("a", () => group.leaders === "a");
    expect(group.reconfigure("a", "ab")).toEqual({ kind: "busy" });
  });

  it("a change that would lose the quorum is refused, and the log stays as it is", () => {
    const group = new Group("abc").elect("a");
    group.connect("ab");
    group.run(3 * timeout);
    expect(group.reconfigure("a", "ac")).toEqual({ kind: "no-quorum", missing: ["c"] });
    expect(group.terms("a")).toBe("1");
  });

  it("a removed leader that alone has the last configuration is elected again to finish the change", () => {
    const group = new Group("ab").elect("a");
    group.reconfigure("a", "b");
    group.settle(() => group.terms("a") === "111");
    group.mail = [];
    group.restart("a");
    group.run(10 * timeout);
    expect(group.leaders).toBe("b");
  });
});

describe("thesis §6.4, reads", () => {
  it("a new leader confirms no read before it has committed in its term", () => {
    const group = new Group("abc").elect("a");
    group.write("a", "x");
    group.passes = ({ message }) => message.kind !== "APPEND";
    const read = group.elect("b").read("b");
    group.run(timeout);
    expect(read).toEqual([]);
    group.connect();
    group.run(timeout);
    expect(read).toEqual([3]);
  });

  it("an answer to an earlier heartbeat confirms no later read", () => {
    const group = new Group("abc").elect("a");
    const first = group.read("a");
    group.deliver(group.hold("HEARTBEAT"));
    const second = group.read("a");
    group.deliver(group.hold("HEARTBEAT_ACK"));
    expect([first, second]).toEqual([[1], []]);
  });

  it("a lease needs no message, and ends before anybody else can be elected", () => {
    const group = new Group("abc", { lease: true }).elect("a");
    group.read("a");
    group.settle();
    group.now += 0.8 * timeout;
    expect([group.read("a"), group.mail]).toEqual([[1], []]);
    for (const name of "bc") group.restart(name);
    group.at("b").campaign();
    group.settle();
    expect(group.leaders).toBe("a");
    group.now += 0.15 * timeout;
    expect(group.read("a")).toEqual([]);
  });

  it("a lease ends with a transfer, also when that is given up", () => {
    const group = new Group("abc", { lease: true }).elect("a");
    group.passes = ({ message }) => message.kind !== "TIMEOUT_NOW";
    group.at("a").transfer("b");
    expect(group.at("a").propose(["x"])).toEqual({ kind: "busy" });
    group.run(3 * timeout);
    expect(group.at("a").propose(["x"])).toBeNull();
    expect(group.read("a")).toEqual([]);
  });
});

describe("thesis §10.2, batching and pipelining", () => {
  it("entries leave without waiting until the window is full, and the rest follows in one message", () => {
    const group = new Group("ab").elect("a");
    for (let i = 0; i < inFlightMessagesMax + 20; i++) group.at("a").propose([`c${i}`]);
    expect(group.mail).toHaveLength(inFlightMessagesMax);
    group.deliver(group.hold("APPEND"));
    group.deliver(group.hold("APPEND_ACK"));
    expect(group.mail).toMatchObject([{ message: { entries: { length: 20 } } }]);
  });

  it("large entries fill the window sooner, and then the leader's own limit", () => {
    const group = new Group("ab").elect("a");
    const large = "x".repeat(2 ** 20);
    const refusals = Array.from({ length: 40 }, () => group.at("a").propose([large]));
    expect(group.mail).toHaveLength(4);
    expect(refusals.at(-1)).toEqual({ kind: "busy" });
  });
});
