/** The outline of the store. */
import { isRecord } from "../../../../events/detail.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { Copies } from "../../../../trace/outline/copies.ts";
import type { Outliner } from "../../../../trace/outline/kind.ts";
import { plainOutliner } from "../../../../trace/outline/plain.ts";
import { keyOutcome, keyTitle } from "../../../../trace/keys/requests.ts";
import { detailOf } from "../../../../events/typed.ts";
import { marginNames } from "../availability/watcher.ts";
import { reportingEvents } from "../replicas/reports.ts";
import { conflictWatcher } from "./conflicts.ts";
import { electionWatcher } from "./elections.ts";
import { RecentExecutions } from "./executions.ts";
import { inferredStaleReadWatcher } from "./inferred-stale-reads.ts";
import { leaderWatcher } from "./leaders.ts";
import { MadeVersions } from "./made-versions.ts";
import { phaseMarginWatcher } from "./margins.ts";
import { orderNames, orderWatcher } from "./orders.ts";
import { Repairs } from "./repairs.ts";
import { ReplacedWrites } from "./replaced-writes.ts";
import { StaleReads } from "./stale-reads.ts";
import { StrongWrites } from "./strong-writes.ts";
import { Versions } from "./versions.ts";
import { keptApartName } from "../../../../text/shown-words.ts";

const carriers = new Set(["REPLICATE", "READ_REPLY", "HINTS", "HANDOVER", "REPAIR", "REPAIRED", "CATCH_UP"]);

/** Earlier versions did not announce the writes that make two nodes differ. They are known by their keys and options. */
function isOfDemonstration(event: RecordedEvent): boolean {
  if (event.op === "lab") return detailOf(event, "rule", "end-rule").name === keptApartName;
  const options = event.detail?.["options"];
  return (
    isRecord(options) &&
    options["sloppy"] === false &&
    options["r"] === 1 &&
    event.op === "put" &&
    /^demo-\d+$/.test(event.key ?? "")
  );
}

export const storeOutliner: Outliner = {
  title: (asked, client) => detailOf(asked, "raft-request").text ?? keyTitle(asked, client),
  hasOutsideClients: true,
  findsStaleReads: true,
  outcome: keyOutcome,
  isOfLoad: plainOutliner.isOfLoad,
  isOfDemonstration,
  taskOf(asked) {
    const { restore } = detailOf(asked, "request", "raft-request");
    if (restore === undefined) return undefined;
    // A restore begins with a snapshot of the present.
    return {
      title: `Restore of snapshot ${restore}`,
      isFirst: detailOf(asked, "raft-request").type === "snapshot",
    };
  },
  names: new Set([
    ...plainOutliner.names,
    ...carriers,
    ...reportingEvents,
    ...orderNames,
    ...marginNames,
    "discarded",
    "renamed",
    "move",
    ...["request", "reply", "log", "append", "commit", "apply", "role", "recovery", "violation"].map(
      (name) => `raft-${name}`,
    ),
  ]),
  watchers(parts) {
    const made = new MadeVersions(parts);
    const replaced = new ReplacedWrites(parts, made);
    const copies = new Copies(parts, ({ name }) => carriers.has(name), replaced);
    const executions = new RecentExecutions(parts);
    return [
      made,
      new StaleReads(parts, copies, made),
      copies,
      executions,
      new Versions(parts, copies, executions),
      conflictWatcher(parts, copies, executions),
      inferredStaleReadWatcher(parts, copies),
      new Repairs(parts, copies),
      new StrongWrites(parts),
      leaderWatcher(parts),
      electionWatcher(parts),
      orderWatcher(parts),
      phaseMarginWatcher(parts),
    ];
  },
};
