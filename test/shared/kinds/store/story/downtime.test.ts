/** Which beliefs of the peers get a mark in the story of a kill. */
import { expect, it } from "vitest";
import { downtimeBeliefs } from "../../../../../shared/kinds/store/story/downtime.ts";
import { gossipCauses } from "../../../../../shared/kinds/store/story/gossip.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { TraceBuilder } from "../../../trace/events.ts";

it("counts the peer that began a suspicion before the kill among the three that are drawn", () => {
  const trace = new TraceBuilder();
  const [op, hearers] = ["membership", ["b", "c", "d"]] as const;
  const believe = (node: string, status: string, previous: string | null, at = trace.now) =>
    trace.local(node, "member", { op, at, detail: { about: "x", status, previous, incarnation: 1 } });
  const peers = ["a", ...hearers, "e"];
  trace.lab("cluster", { nodes: [...peers, "x"] });
  for (const node of [...peers, "x"]) trace.restart(node, "keep");
  for (const node of peers) believe(node, "alive", null);
  const { at } = believe("a", "suspect", "alive");
  for (const node of hearers)
    trace.send("a", node, `to ${node}`, { op, at, name: "PING", detail: { rumours: ["x suspect 1"] } });
  const kill = trace.lab("kill", { node: "x" });
  for (const node of hearers) {
    const receive = trace.receive(node, `to ${node}`, { detail: { rumours: ["x suspect 1"] } });
    believe(node, "suspect", "alive", receive.at);
  }

  const eventLog = EventLog.of(trace.events);
  const marked = downtimeBeliefs(eventLog, kill.id);
  const drawn = [...gossipCauses(eventLog, marked), ...marked].filter(({ name }) => name === "member");
  expect(drawn.map(({ node }) => node)).toEqual(["a", "b", "c"]);
});
