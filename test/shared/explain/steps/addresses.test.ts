/** The addresses of real servers in a list of steps. */
import { expect, it } from "vitest";
import { type Detail, labLane } from "../../../../shared/events/event.ts";
import { withNodeNames } from "../../../../shared/explain/steps/addresses.ts";
import type { Step, StepList } from "../../../../shared/explain/steps/types.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

const startsOf = (...details: Detail[]): EventLog =>
  EventLog.of(
    details.map((detail, index) => ({
      id: index + 1,
      node: labLane,
      life: 1,
      seq: index + 1,
      at: index,
      type: "local",
      op: "lab",
      name: "node-started",
      clock: null,
      detail,
    })),
  );

const step = (kind: Step["kind"], text: string, answer?: string): Step => ({
  kind,
  events: [],
  at: 0,
  lane: "A",
  text,
  ...(answer !== undefined && { answer }),
});

const steps = [
  step("log", "+switch-master main 127.0.0.1 30741 127.0.0.1 31845"),
  step("statement", "ROLE", "slave localhost:31845"),
  step("statement", "SET 30741 127.0.0.1:307410 127.0.0.1:4000"),
  step("operation", "write 127.0.0.1:30741"),
];
const list: StepList = { rule: "", unit: "ms", lanes: ["A"], steps };

it("names the node of an address, and leaves other numbers, other ports and the clients' values", () => {
  const named = withNodeNames(list, startsOf({ node: "A", ports: [30741] }, { node: "B", ports: [31845] }));
  expect(named.steps).toEqual([
    { ...steps[0], text: "+switch-master main ‹A› ‹B›", details: [["as recorded", steps[0]!.text]] },
    { ...steps[1], answer: "slave ‹B›", details: [["as recorded", "ROLE ⇒ slave localhost:31845"]] },
    ...steps.slice(2),
  ]);
});

it("guesses no node in a recording without ports", () => {
  expect(withNodeNames(list, startsOf({ node: "A" }, { node: "B" }))).toEqual(list);
});
