import { describe, expect, it } from "vitest";
import { ratesOf } from "../../../renderer/cluster/rates.ts";
import type { NodeId } from "../../../shared/ids.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";

let id = 0;
const event = (at: number, over: Partial<RecordedEvent>): RecordedEvent => ({
  id: ++id,
  node: "node-1" as NodeId,
  life: 1,
  seq: id,
  at,
  type: "local",
  op: "put",
  name: "request",
  clock: null,
  ...over,
});

describe("rates", () => {
  it("count messages by kind with what was lost, and the traffic of each node", () => {
    const peer = "node-2" as NodeId;
    const events = [
      event(10_001, { type: "send", name: "REPLICATE", peer }),
      event(10_002, { type: "send", name: "REPLICATE", peer }),
      event(10_003, { type: "lost", name: "REPLICATE", peer, detail: { reason: "blocked" } }),
      event(10_004, { type: "receive", name: "REPLICATE", node: peer, peer: "node-1" as NodeId }),
      event(10_005, { type: "send", op: "membership", name: "PING", peer }),
      event(10_006, { op: "lab", name: "kill", node: "lab" as NodeId }),
    ];
    const rates = ratesOf(events, 10_000, 11_000);
    expect(rates.messages).toEqual([
      { name: "REPLICATE", op: "put", perSecond: 2, lost: 1 },
      { name: "PING", op: "membership", perSecond: 1, lost: 0 },
    ]);
    expect(rates.nodes).toEqual([
      { node: "node-1", perSecond: 4, sent: 3, received: 0, lost: 1 },
      { node: "node-2", perSecond: 1, sent: 0, received: 1, lost: 0 },
    ]);
    expect(rates.events).toBe(6);
  });

  it("ignore what lies outside the stretch", () => {
    expect(ratesOf([event(50_000, {})], 10_000, 11_000).events).toBe(0);
  });
});
