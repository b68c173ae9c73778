/** Which loads are storms. */
import { expect, it } from "vitest";
import { Allowance } from "../../../../../shared/allowance.ts";
import { StormWatch, type Traffic } from "../../../../../shared/kinds/program/host/storm.ts";

const idle = { count: 0, chars: 0, unread: () => 0 };

function play(
  nodes: number,
  rate: number,
  messagesIn: (second: number) => number,
  traffic: Traffic = "node",
) {
  const watch = new StormWatch(nodes, 0);
  for (let second = 0; second < 20; second++) {
    for (let request = 0; request < rate; request++) watch.countRequest();
    const count = messagesIn(second);
    for (let index = 0; index < count; index++) {
      const storm = watch.count(`n${index % 2}`, "GOSSIP", traffic, idle, (second + index / count) * 1_000);
      if (storm !== null) return storm;
    }
  }
  return null;
}

it("a heavy load is not a storm", () => {
  expect(
    play(25, 100, () => 100 * 290 * 2),
    "a flood of the total topology, with acknowledgements",
  ).toBeNull();
  expect(
    play(25, 0, () => 25 * 24 * 2 * 20),
    "gossip to all every 50 ms",
  ).toBeNull();
  expect(
    play(3, 100, () => 30_000, "service"),
    "a service that is polled without a pause",
  ).toBeNull();
});

it("a storm is named with its type, its nodes and its size", () => {
  expect(play(5, 1, () => 40_000)).toMatch(
    /^A storm of messages: n0 and n1 sent 114,\d{3} GOSSIP messages in 2\.9 s, while clients made 3 requests\. Pass a value on/,
  );
  expect(
    play(5, 10, (second) => second * 3_000),
    "retries that never end",
  ).toContain("wait longer before a retry");
  expect(play(3, 1, () => 6_000, "forwarded")).toContain("forwarded in a circle");
});

it("too much that waits is a storm, whatever the requests allow", () => {
  const watch = new StormWatch(25, 0);
  expect(watch.count("n0", "A", "node", { ...idle, count: 400_000 }, 1)).toBeNull();
  expect(watch.count("n0", "A", "node", { ...idle, count: 400_001 }, 1)).toContain("400,001 messages");
  expect(watch.count("n0", "A", "service", { ...idle, count: 9, chars: 2 ** 28 }, 1)).toContain("256 MB");
});

it("on a slow machine, a storm shows in unread messages that no request explains", () => {
  const watch = new StormWatch(5, 0);
  const behind = { count: 60_000, chars: 0, unread: () => 60_000 };
  expect(watch.count("n0", "A", "node", behind, 1)).toContain("60,000 messages");
  for (let request = 0; request < 100; request++) watch.countRequest();
  expect(watch.count("n0", "A", "node", behind, 1)).toBeNull();
});

it("an allowance that was used up opens again when a tenth has grown back", () => {
  const allowance = new Allowance(100, 1);
  const taken = [
    [100, 0],
    [1, 0],
    [1, 9_000],
    [1, 10_000],
    [9, 10_000],
  ].map(([amount, at]) => allowance.take(amount!, at!));
  expect(taken).toEqual([true, false, false, true, true]);
});
