/** The words above and below the rows: one note for each column, from the run or from the lesson. */
import type { DisksOptions } from "../../scenario/schema/figures.ts";
import { stepOf } from "../../../../trace/steps.ts";
import { outcomeLabel, requestLabel } from "../../../../pictures/story/labels.ts";
import { listed } from "../../../../text/listed.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { filledIn } from "../../../../pictures/slides/diagram/fill-in.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import { fieldOf } from "../../../../events/typed.ts";
import type { Moment } from "./moments.ts";
import { verbOf } from "../../../../trace/keys/requests.ts";

export interface Note {
  readonly moment: Moment;
  readonly text: string;
  readonly note?: string | undefined;
  readonly tone?: "good" | "bad" | undefined;
  readonly isHighlighted: boolean;
}

/** `moments`: those that the slide shows. */
export function notesOf(moments: readonly Moment[], say: DisksOptions["say"] = {}, shot: Shot): Note[] {
  const { eventLog } = shot;
  const momentOf = (event: RecordedEvent | undefined) => event && nearest(moments, event, eventLog);
  const loud = shot.look.map(momentOf);
  const notes = new Map<number, Note>();
  const add = (moment: Moment, label: Partial<Note>) =>
    notes.set(moment.column, {
      moment,
      ...usualNote(moment, eventLog),
      isHighlighted: loud.some((each) => each?.column === moment.column),
      ...label,
    });
  for (const moment of moments.toSorted((a, b) => a.node.localeCompare(b.node)))
    if (moment.column > 0 && usualNote(moment, eventLog).text !== "") add(moment, {});
  for (const [name, said] of Object.entries(say)) {
    const event = shot.labelled(name);
    const moment = momentOf(event);
    if (moment !== undefined && moment.column > 0) add(moment, filledIn(said, event!, shot) as Partial<Note>);
  }
  return [...notes.values()]
    .filter(({ text }) => text !== "")
    .sort((a, b) => a.moment.column - b.moment.column);
}

/** The moment of the event's step, or else the next one of its node, such as the end that follows a kill. */
function nearest(moments: readonly Moment[], event: RecordedEvent, eventLog: EventLog): Moment | undefined {
  if (eventLog.event(event.id) === undefined) return undefined;
  const step = event.node === labLane ? [event] : stepOf(eventLog, event);
  const own = moments.filter(({ node }) => node === holderOf(event));
  return (
    own.find((each) => step.includes(each.event)) ?? own.find((each) => timeOrder(event, each.event) < 0)
  );
}

function usualNote({ kind, event }: Moment, eventLog: EventLog): Pick<Note, "text" | "note"> {
  switch (kind) {
    case "write":
      return {
        text: requestLabel(stepOf(eventLog, event).find(({ name }) => name === "request") ?? event, false),
      };
    case "reply":
      if (event.op === "get") return { text: `read: ${outcomeLabel(event)}` };
      if (fieldOf(event, "ok") !== true) return { text: `${verbOf(event.op)}: ${outcomeLabel(event)}` };
      return { text: "acknowledged", note: `by ${listed((fieldOf(event, "answered") ?? []).toSorted())}` };
    case "rot":
      return { text: "a bit flips" };
    case "start":
      return { text: "restart" };
    case "failed flush":
      return { text: "flush fails" };
    case "copy":
    case "found":
      return { text: "" };
    default:
      return { text: kind };
  }
}
