/**
 * The actor name under which a node writes after it has lost its clock or data (../../replication/actor.ts).
 *
 * A node that finds the loss on its disk reports at its start that it takes a new name. One with an empty disk does not
 * know of its earlier life until a peer tells it, so only the dots of its writes show which name it has.
 */
import { nodeOf } from "../../../../clock/dotted.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { TimeMs } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import { listOf } from "../../../../trace/event-list.ts";
import { type EventLog, lowerBound } from "../../../../trace/event-log.ts";
import { partsOf } from "../replicas/contexts.ts";

export interface Renaming {
  /** The event in which the start has decided on a new name. */
  readonly decided: RecordedEvent | undefined;
  /** Its first write under a new name, or the first one that it has written again under that name. */
  readonly renamed: { readonly event: RecordedEvent; readonly actor: string } | undefined;
  /** Its first write under its old name, whose dot may be that of an earlier write. */
  readonly unsafe: RecordedEvent | undefined;
}

/** Only a lab's nodes record the context of their own writes. */
const namesActor = (event: RecordedEvent): boolean =>
  event.name === "renamed" ||
  detailOf(event, "stored").context !== undefined ||
  detailOf(event, "start-decision").needsNewName === true;

const actorEventsIn = memoise((eventLog: EventLog) => listOf(eventLog, namesActor));

/** Null when the process that began with `start` has its clock and its data. Nothing after `until` is read. */
export function renamingOf(eventLog: EventLog, start: RecordedEvent, until: TimeMs): Renaming | null {
  const all = actorEventsIn(eventLog)();
  const hasClock = detailOf(start, "start").clock === "restored";
  let [decided, unsafe, renamed]: [RecordedEvent?, RecordedEvent?, Renaming["renamed"]?] = [];
  for (let index = lowerBound(all, ({ at }) => at < start.at); renamed === undefined; index++) {
    const event = all[index];
    if (event === undefined || event.at > until || (event.node === start.node && event.life > start.life))
      break;
    if (event.node !== start.node || event.life < start.life) continue;
    const { dot } = detailOf(event, "stored", "renamed");
    if (dot === undefined) decided ??= event;
    else if (hasClock && decided === undefined) break;
    else {
      const [actor] = partsOf(dot);
      if (actor !== start.node && nodeOf(actor) === start.node) renamed = { event, actor };
      else unsafe ??= event;
    }
  }
  return hasClock && decided === undefined ? null : { decided, renamed, unsafe };
}
