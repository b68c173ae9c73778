/** The stories and pictures of the rows of a session's outline, as the window draws them when a row is chosen. */
import { type Given, type Scene, sceneOf } from "../../../renderer/timeline/story/scene.ts";
import { noAnnotations } from "../../../shared/contract/annotations.ts";
import { drawFrom } from "../../../shared/draw.ts";
import { oncePer } from "../../../shared/memoise.ts";
import { choose } from "../../../shared/pictures/story/choose.ts";
import { withEventClock } from "../../../shared/pictures/story/counted.ts";
import { followedKeys, type KeyChoice, withFollowed } from "../../../shared/pictures/story/followed.ts";
import { latest, momentOf, type View } from "../../../shared/pictures/story/picture/view.ts";
import { scopeOf, shownRow } from "../../../shared/pictures/story/scope.ts";
import { storyOf } from "../../../shared/pictures/story/story.ts";
import { labLane } from "../../../shared/events/event.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import type { OutlineRow } from "../../../shared/trace/outline/types.ts";
import { measure } from "./labels/measure.ts";
import type { Session } from "./session.ts";

export interface RowPicture extends Scene {
  readonly row: OutlineRow;
  /** What the scene was made of. With another view, it gives what scrolling shows. */
  readonly given: Given;
}

export const historyOf = oncePer(({ events }: Pick<Session, "events">): EventLog => {
  const eventLog = new EventLog();
  eventLog.append(events);
  return eventLog;
});

/** With a `choice`, it has the user's other keys too. */
export function pictureOfRow(eventLog: EventLog, row: OutlineRow, choice?: KeyChoice): RowPicture {
  const { span } = row.subject;
  const view: View = span === null ? latest : { kind: "span", ...span };
  const [{ key, isStrong }, until] = [row.subject, span?.to ?? null];
  const pinned = key === null ? [] : [{ key, isStrong }];
  const followed = choice === undefined ? [] : followedKeys(eventLog, { choice, pinned, until });
  const chosen = choose(eventLog, {
    ...withFollowed(scopeOf(eventLog, row.subject), followed),
    until,
    around: momentOf(view),
    also: row.events.filter((id) => eventLog.event(id)?.node !== labLane),
  });
  const given: Given = {
    story: storyOf(eventLog, {
      ...withEventClock(eventLog, chosen, "diagram"),
      countsHeld: "ended",
      clocks: "versions",
    }),
    view,
    size: { width: 1050, height: 330, em: 13 },
    measure,
    annotations: noAnnotations,
    selected: [],
    marked: new Set(row.events),
    request: row.subject.request,
    hasCones: false,
    isComplete: false,
    cursor: null,
  };
  return { ...sceneOf(given), row, given };
}

/** Of the rows that are folded into one, so many that failed are drawn, and so many others. */
const sampleSize = 2;

export const picturesOf = oncePer((session: Pick<Session, "seed" | "events">): readonly RowPicture[] => {
  const [eventLog, draw] = [historyOf(session), drawFrom(session.seed)];
  const sampleOf = ({ rows = [] }: OutlineRow): OutlineRow[] =>
    [...Map.groupBy(rows, ({ status }) => status === "failed").values()].flatMap((alike) =>
      draw.shuffled(alike).slice(0, sampleSize),
    );
  return outlineOf(eventLog)
    .rows.flatMap((row) => [row, ...sampleOf(row)])
    .map((row) => pictureOfRow(eventLog, shownRow(eventLog, row)));
});
