/** Whether a key of a resumed cluster is new, by the keys and hints that the nodes listed when they started. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import type { Key } from "../../../../ids.ts";
import { firstOfLab } from "../../../../trace/cluster.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { listingsFor } from "../../../../trace/search/subjects.ts";
import { copiesIn, reportOf } from "./reports.ts";

/** True if each node of the cluster has listed all its data before this write, and none had the key. */
export function isNewAt(eventLog: EventLog, key: Key, write: RecordedEvent): boolean {
  const reports = listingsFor(eventLog, key)
    .filter((event) => isLocal(event, "recovered") && event.at <= write.at)
    .flatMap((event) => reportOf(event) ?? []);
  const complete = reports.filter(
    ({ otherKeys, otherHints }) => otherKeys === "none" && otherHints === "none",
  );
  const { nodes = [] } = detailOf(firstOfLab(eventLog), "cluster");
  return (
    nodes.every((name) => complete.some(({ node }) => node === name)) &&
    reports.every((report) => copiesIn(report, key).length === 0)
  );
}
