/** A recording that begins with a start lacks the requests, so the views know a write only from the logs on disk. */
import { expect, it } from "vitest";
import { detailOf } from "../../../../../../shared/events/typed.ts";
import { asKey } from "../../../../../../shared/ids.ts";
import { parseScenario } from "../../../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../../../shared/trace/state/model.ts";
import { keySentence } from "../../../../improvised/replicas/compare.ts";

const put = (value: string) => `put: { node: A, key: lock, value: ${value}, consistency: strong }`;

function played(text: string) {
  const scenario = parseScenario(`\n    name: x${text}`, "x.yaml");
  return simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null }).record.events;
}

/** All nodes are killed before they save what the last write changed. The recording lacks that write. */
function resumedAfter(earlier: string, last: string) {
  const events = played(`
    cluster: { nodes: [A, B, C] }
    steps:
      - do: [${earlier}]
      - { after: 1s, do: [note: last, ${last}, kill: A, kill: B, kill: C, restart: A] }
      - { after: 2s, do: [restart: B, restart: C] }
      - { after: 5s, do: [note: elected] }`);
  const [first, second] = events.filter(({ name }) => name === "restart");
  const note = events.findLast(({ name, id }) => name === "note" && id < first!.id)!;
  const eventLog = EventLog.of(events.filter(({ id }) => id < note.id || id >= first!.id));
  return { eventLog, withoutMajority: second!.at - 1 };
}

const inDoubt = "is in a log, and the recording does not show yet whether it is committed.";

it.each([
  ["a first put", "note: nothing", put("bob"), `“bob” ${inDoubt}`, "The newest is “bob”."],
  [
    "a later put",
    put("al"),
    put("bob"),
    `The newest applied is “al”. “bob” ${inDoubt}`,
    "The newest is “bob”.",
  ],
  [
    "a delete",
    put("al"),
    "delete: { node: A, key: lock, consistency: strong }",
    `The newest applied is “al”. A deletion ${inDoubt}`,
    "The newest is a deletion.",
  ],
  [
    "a transaction",
    "note: nothing",
    "transaction: { node: A, success: [{ put: lock, value: bob }] }",
    `A transaction ${inDoubt}`,
    "The newest is “bob”.",
  ],
])("shows %s that was acknowledged, and is only in the logs", (_, earlier, last, before, after) => {
  const { eventLog, withoutMajority } = resumedAfter(earlier, last);
  const lead = "A strong key: Raft orders its writes.";
  expect(keySentence(eventLog, "lock", withoutMajority)).toBe(`${lead} ${before}`);
  expect([...modelAt(eventLog, withoutMajority).keys.keys()]).toEqual([asKey("lock")]);
  expect(keySentence(eventLog, "lock")).toBe(`${lead} ${after}`);
});

it("keeps transactions out of `unapplied`, where a null value means a delete", () => {
  const { eventLog } = resumedAfter(
    "note: nothing",
    "transaction: { node: A, success: [{ put: lock, value: bob }] }",
  );
  expect(eventLog.all.flatMap((event) => detailOf(event, "raft-log").unapplied ?? [])).toEqual([]);
});

it("lists the unapplied writes after a compaction too, if elections are manual", () => {
  const events = played(`
    cluster: { nodes: [A, B, C], replication: { raft: { elections: manual, keptEntries: 1 } } }
    load: { for: 1s, rate: 200, clients: 8, mix: { put: 1 }, consistency: strong }`);
  const compactions = events
    .map((event) => detailOf(event, "raft-log"))
    .filter(({ reason }) => reason === "compacted");
  expect(compactions.some(({ unapplied }) => unapplied !== undefined)).toBe(true);
});
