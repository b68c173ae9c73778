/** A demonstration whose numbers and sentences must be the same on simulated and on real nodes. */
import { expect } from "vitest";
import { numbersAt, shownKey } from "../../../../../../renderer/base/shown-key.ts";
import { chipsOf } from "../../../../../../renderer/cluster/value-chips.ts";
import { messageChips } from "../../../../../../renderer/waiting/message-chips.ts";
import { asKey, type NodeId } from "../../../../../../shared/ids.ts";
import type { Decision } from "../../../../../../shared/trace/decisions/decision.ts";
import { decisionsAt, describeDecision } from "../../../../../../shared/trace/decisions/decisions.ts";
import { waitingAt } from "../../../../../../shared/trace/demonstration/waiting.ts";
import { EventLog, timeOrder } from "../../../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../../../shared/trace/state/model.ts";
import type { Instructor } from "../../../../lab/hand/instructor.ts";

const key = asKey("cart");

const chipsText = (chips: readonly { readonly text: string; readonly numbers?: string }[]): string =>
  chips.map(({ text, numbers }) => (numbers === undefined ? text : `${text} ${numbers}`)).join(" | ");

export const decisionsOf = (eventLog: EventLog): Decision[] =>
  eventLog.all
    .toSorted(timeOrder)
    .flatMap((event) => decisionsAt(eventLog, event).filter((each) => each.event === event));

/** What the window shows of the key "cart" at the end of the event log. */
export function shownIn(eventLog: EventLog) {
  const shown = shownKey(eventLog, modelAt(eventLog, null), null, { key, isStrong: false });
  const decisions = decisionsOf(eventLog);
  const holdingsOf = (node: NodeId) =>
    chipsOf(node, shown.copies, shown.owners, numbersAt(eventLog, key, node, null));
  return {
    replicas: eventLog.lanes.map((node) => chipsText(holdingsOf(node))),
    cards: waitingAt(eventLog, null).map(
      (each) => `${each.to}: ${chipsText(messageChips(eventLog, each, shown, null))}`,
    ),
    sentences: decisions.map((each) => describeDecision(eventLog, each)),
    table: decisions.at(-1)?.compared,
  };
}

export const shownBy = async (by: Instructor) => shownIn(EventLog.of(await by.events()));

const cells = (...texts: string[]) =>
  texts.map((text) => ({ text: text.replace("*", ""), isDecisive: text.endsWith("*") }));

export async function showSiblings(by: Instructor): Promise<void> {
  await by.begin();
  await by.finish(await by.put(1, "bread"));
  await by.put(1, "milk");
  await by.deliver("copy 1>2", "ack 2>1");
  await by.put(3, "eggs");
  await by.choose("duplicate", "copy 1>3");
  await by.deliver("copy 1>3");
  const shown = await shownBy(by);
  expect(shown.replicas).toEqual(["milk ⟨2,0,0⟩", "milk ⟨2,0,0⟩", "milk ⟨2,0,0⟩ | eggs ⟨1,0,1⟩"]);
  expect(shown.cards.toSorted()).toEqual([
    "node-1: ",
    "node-1: eggs ⟨1,0,1⟩",
    "node-2: eggs ⟨1,0,1⟩",
    "node-3: milk ⟨2,0,0⟩",
  ]);
  expect(shown.sentences.slice(-5)).toEqual([
    "node-1 replaces “bread” with “milk”: the new version has seen the old one.",
    "node-2 replaces “bread” with “milk”: the new version has seen the old one.",
    "node-1 answers ok: node-1 and node-2 have stored it, and W is 2.",
    "node-3 replaces “bread” with “eggs”: the new version has seen the old one.",
    "node-3 keeps both: neither version has seen the other.",
  ]);
  expect(shown.table).toEqual({
    title: "writes of cart, by node",
    columns: [{ node: "node-1" }, { node: "node-2" }, { node: "node-3" }],
    rows: [
      { role: "had", value: "eggs", cells: cells("1", "0", "1*") },
      { role: "got", value: "milk", cells: cells("2*", "0", "0") },
    ],
  });
  await by.deliver("copy 1>3");
  expect((await shownBy(by)).sentences.at(-1)).toBe("node-3 ignores “milk”: it has that version already.");
}
