import { describe, expect, it } from "vitest";
import { arrowsOf, entry, problemsOf, read, sample } from "./logs.ts";

const namesOf = (text: string) => read(text).events.map(({ name }) => name);
const hostsOf = (text: string) => read(text).events.map(({ node, detail }) => detail?.["host"] ?? node);
const merged = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)` + "\n\n";

describe.each([
  ["as GoVector writes it", ""],
  ["below the pattern of GoVector's merging tool", merged],
])("a log %s", (_, head) => {
  it("keeps all lines of a description", () => {
    const execution = read(head + sample("two-line-description.log"));
    expect(arrowsOf(execution)).toEqual(["Order failed: the card has expired > Noted"]);
    expect(execution.events[1]!.detail?.["text"]).toBe("Order failed:\n  the card has expired");
    expect(problemsOf(execution)).toEqual([]);
  });

  it("has hosts with spaces", () => {
    const text = head + sample("host-with-space.log");
    expect(hostsOf(text)).toEqual(["Node 1", "Node 1", "Node 2"]);
    expect(arrowsOf(read(text))).toEqual(["Send > Receive"]);
    expect(problemsOf(read(text))).toEqual([]);
  });

  it("keeps events without a description, with or without its empty line", () => {
    const text = `${head}${entry({ a: 1 }, "One")}${entry({ a: 2 }, "")}a {"a":3}\n${entry({ a: 4 }, "Four")}${entry({ a: 5 }, "")}`;
    expect(namesOf(text)).toEqual(["One", "“”", "“”", "Four", "“”"]);
    expect(problemsOf(read(text))).toEqual([]);
  });
});

it("keeps empty and long descriptions above their clocks", () => {
  expect(namesOf(sample("empty-description.log"))).toEqual(["Start", "“”", "Ask"]);
  expect(problemsOf(read(sample("empty-description.log")))).toEqual([]);
  expect(namesOf('\na {"a":1}\nTwo\nlines\na {"a":2}\n')).toEqual(["“”", "Two lines"]);
  expect(namesOf('One\nmore\na {"a":1}\nTwo\na {"a":2}\n')).toEqual(["One more", "Two"]);
});

it("says so when it cannot tell to which clock a description belongs", () =>
  expect(problemsOf(read('a {"a":1}\nWhose\na {"a":2}\n'))).toEqual([
    expect.stringContaining("give a pattern"),
  ]));

it.each([
  'a {"a":1}',
  'Got {"a":1}',
  'Reply of b {"b":7}',
  'Stock:\nleft {"pens":3}',
  'Body:\n {"a":"b"}',
  "Panic:\n\nmain() {\n}",
])("does not take the description %j for a clock", (description) => {
  const text = entry({ a: 1 }, description) + entry({ a: 2 }, "Two");
  expect(namesOf(text)).toEqual([description.replaceAll(/\n\s*/g, " "), "Two"]);
  expect(problemsOf(read(text))).toEqual([]);
});

it("gives each host its lane and its name, however alike they are", () => {
  const hosts = ["Node 1", "Node-1", "Node  1", "1", "7 1", "node", "сервер", "клиент", "订单"];
  const clock = Object.fromEntries(hosts.map((host) => [host, 0]));
  const text = hosts.map((host) => `${host} ${JSON.stringify({ ...clock, [host]: 1 })}\nHello\n`).join("");
  expect(hostsOf(text)).toEqual(hosts);
  expect(new Set(read(text).events.map(({ node }) => node)).size).toBe(hosts.length);
  expect(new Set(hostsOf(sample("hosts-in-other-scripts.log")))).toEqual(
    new Set(["сервер", "клиент", "订单"]),
  );
});

it("takes a date before the host", () =>
  expect(read(entry({ "Node 1": 1 }, "One", "2025/01/31 12:00:00")).events).toMatchObject([
    { at: Date.UTC(2025, 0, 31, 12), detail: { host: "Node 1" } },
  ]));

it("does not name the lanes of JSON Lines after the machine that they share", () => {
  const text = ["shop", "bank"].map((node) => `{"node":"${node}","name":"Up","host":"vm-1"}\n`).join("");
  expect(hostsOf(text)).toEqual(["shop", "bank"]);
  expect(read(text).events[0]!.detail).toMatchObject({ "host.name": "vm-1" });
});
