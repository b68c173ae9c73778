/** The node and the record that the view Storage chooses, and the words for a record that a cleanup has caused. */
import { expect, it, onTestFinished } from "vitest";
import { kinds } from "../../../renderer/base/kind-views.ts";
import { recordSources } from "../../../renderer/kinds/store/record-sources.ts";
import { labStore, type LabStore } from "../../../renderer/base/store.ts";
import { sourceInStep } from "../../../renderer/base/stored-writes.ts";
import { pointedNodes, wantedRecord } from "../../../renderer/storage/subject.ts";
import type { RecordView } from "../../../shared/contract/storage.ts";
import { asKey, asNodeId } from "../../../shared/ids.ts";
import { noSubject } from "../../../shared/trace/search/subject.ts";
import { Watched } from "../../shared/kinds/store/trace/divergence/watched.ts";

const key = asKey("key-0");

/** A join, and the cleanup after it. */
function played(): Watched {
  const watched = Watched.of(["A", "B", "C"], { autoCleanup: true });
  watched.fill(10);
  watched.lab.act({ name: "add", value: asNodeId("D") });
  watched.lab.until(() => watched.lab.events.some(({ name }) => name === "cleaned-up"), 120_000);
  return watched;
}

const stateOf = ({ eventLog }: Watched, changes: Partial<LabStore>): LabStore => ({
  ...labStore.getState(),
  eventLog,
  ...changes,
});

it("follows the time cursor", () => {
  const watched = played();
  const cursor = watched.eventLog.all.find((event) => event.node === "B" && event.name === "stored")!.at;
  const { clock } = watched.eventLog.lane(asNodeId("B")).findLast(({ at }) => at <= cursor)!;
  expect(wantedRecord(stateOf(watched, { cursor }), "B")).toMatchObject({
    until: { at: cursor, counter: clock!["B"] },
  });
  expect(wantedRecord(stateOf(watched, { cursor: null }), "B")).toBeNull();
});

it("stays with the node that has confirmed a cleanup, and says so of its record", () => {
  kinds.push({ feature: "ring", recordSources });
  onTestFinished(() => void kinds.pop());
  const watched = played();
  const answers = watched.eventLog.all.filter(({ type, name }) => type === "send" && name === "WANTED");
  expect(new Set(answers.map(({ node }) => node)).size).toBeGreaterThan(1);
  for (const { id, node, at, clock } of answers) {
    const subject = { ...noSubject, key, row: null };
    const state = stateOf(watched, { subject, selection: { kind: "event", id } });
    expect(pointedNodes(state)).toEqual([node]);
    expect(wantedRecord(state, node)).toMatchObject({ until: { at } });
    const record = {
      at,
      clock,
      meaning: { kind: "data", key, scope: "", values: [], source: "anti-entropy" },
    };
    expect(sourceInStep(watched.eventLog, node, record as unknown as RecordView)).toBe(
      "confirmed for a cleanup",
    );
  }
});
