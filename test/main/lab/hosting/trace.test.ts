import { expect, it } from "vitest";
import { HostTrace } from "../../../../main/lab/hosting/trace.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import type { TraceEvent } from "../../../../shared/events/event.ts";

const mark = { what: "messages", text: "Left out." };

class TwoLimits extends HostTrace<"messages" | "heartbeats"> {
  constructor(events: TraceEvent[]) {
    super(
      (some) => events.push(...some),
      false,
      { messages: 1, heartbeats: 1 },
      { messages: mark, heartbeats: mark },
    );
    this.begin(asNodeId("A"));
  }

  take(limit: "messages" | "heartbeats", at: number): boolean {
    return this.allows(limit, 1, asNodeId("A"), at);
  }
}

it("says that messages are recorded again only when every limit on them has ended", () => {
  const events: TraceEvent[] = [];
  const trace = new TwoLimits(events);
  for (const limit of ["heartbeats", "heartbeats", "messages", "messages"] as const) trace.take(limit, 0);
  expect([trace.take("heartbeats", 1e6), trace.take("messages", 2e6)]).toEqual([true, true]);
  trace.flush();
  expect(events.filter(({ detail }) => detail?.["isOver"]).map(({ at }) => at)).toEqual([2e6]);
});
