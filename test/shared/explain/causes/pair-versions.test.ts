import { expect, it } from "vitest";
import { describePair } from "../../../../shared/explain/causes/pair.ts";
import { incidentOf } from "../../incidents/incidents.ts";
import { play } from "../../incidents/play.ts";
import { recorded } from "../../trace/events.ts";

/** Compares the writes of milk and eggs, where the copy of milk was held back or came first. */
async function compared(key: string, isHeld: boolean): Promise<string> {
  const incident = incidentOf(key);
  const { events } = await play([incident], isHeld ? {} : { without: [{ incident, fault: "hold" }] });
  const { eventLog, causality } = recorded(events);
  const [milk, eggs] = ["milk", "eggs"].map((name) => ({
    name,
    event: events.find((each) => each.name === "request" && each.detail?.["value"] === name)!,
  }));
  const relation = causality.relation(milk!.event.id, eggs!.event.id);
  return describePair(eventLog, causality, [milk!, eggs!], relation, null).sentence.replace(/node-\d/g, "N");
}

const held = "The message from N to N was held back by hand, so neither knew of the other.";
const ordered = "Messages lead from “milk” at N to “eggs” at N, so the second could know of the first.";
const lack = "the context of “eggs” did not include “milk”. Now cart holds both values.";

it("names an old context as the cause of siblings, in both orders", async () => {
  expect(await compared("cart", true)).toBe(
    `${held} Even if “milk” had arrived in time, the versions would be concurrent: ${lack}`,
  );
  expect(await compared("cart", false)).toBe(`${ordered} But their versions are concurrent: ${lack}`);
});

it("names only the held message where it decides the result", async () => {
  expect(await compared("shopping", true)).toBe(`${held} Now shopping holds both values.`);
  expect(await compared("shopping", false)).toBe(ordered);
});
