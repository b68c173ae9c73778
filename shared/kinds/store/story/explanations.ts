/** Words for what the store does in a what-if, where no author's caption explains a step or names an entry. */
import { shortened } from "../../../pictures/story/labels.ts";
import { stepOf } from "../../../pictures/story/steps.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { detailOf, fieldOf, typed } from "../../../trace/typed.ts";
import { roleSpans } from "../trace/raft/role-spans.ts";
import { stepsDown } from "./campaigns.ts";

const lettersMax = 16;

/** The last entry that the event's node has put at this index before. */
export function loggedBefore(eventLog: EventLog, event: RecordedEvent, index: number) {
  const append = eventLog
    .lane(event.node)
    .filter(({ id }) => id < event.id)
    .map((each) => detailOf(each, "raft-append"))
    .findLast((each) => each.group === fieldOf(event, "group") && each.index! <= index);
  return append?.entries![index - append.index!];
}

/** Whether another write of the run has the same words. Then only their indexes tell them apart. */
export const hasTwin = (eventLog: EventLog, entry: ReturnType<typeof loggedBefore>): boolean =>
  entry?.request != null &&
  eventLog.all
    .flatMap((event) => detailOf(event, "raft-append").entries ?? [])
    .some(({ text, request }) => text === entry.text && request !== entry.request);

/** Its words: "x = new", or "term 2" for a no-op, or "index 4" for one of several like writes. */
function entryBefore(eventLog: EventLog, event: RecordedEvent, index: number): string | null {
  const entry = loggedBefore(eventLog, event, index);
  if (entry?.text === undefined) return null;
  if (hasTwin(eventLog, entry)) return `index ${index}`;
  return entry.text === "no-op"
    ? `term ${entry.term}`
    : shortened(entry.text.replace(/^(put|begin a cluster) /, ""), lettersMax);
}

function appliedText(eventLog: EventLog, commit: RecordedEvent, index: number): string {
  const entry = entryBefore(eventLog, commit, index);
  if (entry === null || entry.endsWith("…")) return "applies entry";
  if (!entry.startsWith("term ")) return `applies ${entry}`;
  return fieldOf(commit, "requests")?.length === 0 ? "applies no-op" : "applies entries";
}

const leads = (eventLog: EventLog, { node, at }: RecordedEvent): boolean =>
  roleSpans(eventLog, node).spans.some(
    ({ role, from, to }) => role === "leader" && from <= at && at < (to ?? Infinity),
  );

/** A node also reports its role when only its timer changes. */
function roleChangeOf(eventLog: EventLog, event: RecordedEvent): string | null {
  const [cause, ...results] = stepOf(eventLog, event);
  if (cause === event && fieldOf(event, "role") === "follower" && stepsDown(eventLog, event, ["leader"]))
    return "no majority: steps down";
  if (stepsDown(eventLog, event, ["leader", "candidate"])) return "steps down";
  if (cause!.name === "VOTE_REPLY" && fieldOf(event, "role") === "leader")
    return results.some(({ name }) => name === "raft-append") ? "elected" : null;
  return cause!.type === "local" && results.some(({ name }) => name.endsWith("VOTE")) ? "timeout" : null;
}

export function explanationOf(eventLog: EventLog, event: RecordedEvent): string | null {
  const { name, detail } = typed(event);
  switch (name) {
    case "APPEND": {
      const index = detail.previousIndex! + 1;
      const entry = detail.entries === 1 ? entryBefore(eventLog, event, index) : null;
      // The term of an older no-op would be taken for that of its sender.
      const isOlder = entry?.startsWith("term ") === true && entry !== `term ${detail.term}`;
      if (isOlder) return `entry at index ${index}`;
      return entry && `${entry.startsWith("term ") ? "no-op" : "entry"} (${entry})`;
    }
    case "APPEND_ACK": {
      // The confirmation of an older entry must not seem to count for a commit.
      const term = loggedBefore(eventLog, event, detail.match!)?.term ?? Infinity;
      return term < detail.term! ? `stored index ${detail.match}` : null;
    }
    case "PRE_VOTE_REPLY":
    case "VOTE_REPLY": {
      const { term = Infinity } = detailOf(stepOf(eventLog, event)[0], "PRE_VOTE", "VOTE");
      return detail.term! > term ? `no: in term ${detail.term}` : null;
    }
    case "TOPOLOGY": {
      const results = eventLog.receives(event.message!).flatMap((arrival) => stepOf(eventLog, arrival));
      return results.some((each) => each.name === "HANDOVER" && each.peer === event.node)
        ? "asks for its keys"
        : null;
    }
    case "reply":
      return detail.ok === false && stepOf(eventLog, event)[0] === event ? "gives up" : null;
    case "raft-append": {
      const former = entryBefore(eventLog, event, detail.index!);
      const now = entryBefore(eventLog, { ...event, id: event.id + 1 }, detail.index!);
      return former === null || former === now ? null : `overwrites ${former.replace(/^term .*/, "a no-op")}`;
    }
    case "request":
      return event.op === "get" ? "read" : null;
    case "raft-commit":
      if (leads(eventLog, event) && hasTwin(eventLog, loggedBefore(eventLog, event, detail.index!)))
        return `commits index ${detail.index}`;
      if (leads(eventLog, event)) return detail.requests?.length === 0 ? "commits no-op" : "commits";
      return stepOf(eventLog, event)[0]!.name === "HEARTBEAT"
        ? appliedText(eventLog, event, detail.index!)
        : null;
    case "raft-role":
      return roleChangeOf(eventLog, event);
    case "member":
      return detail.status === "dead" ? `“${detail.about} is dead”` : null;
    case "raft-amnesia":
    case "raft-violation":
      return "withdraws";
    case "exchange-ended":
      return detail.outcome === "given up" ? "gives up" : "done";
    default:
      return null;
  }
}
