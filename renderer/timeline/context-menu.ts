/** The context menu of the timeline, for an event, a lane or a moment. */
import { hasDiagramClock } from "../../shared/trace/diagram/clocks.ts";
import { nodeMenu } from "../actions/node-menu.ts";
import { perspectiveItem } from "../actions/perspective.ts";
import { hasRecord, showRecord, showRecordLabel } from "../actions/show-record.ts";
import { runCommand } from "../base/commands.ts";
import { labStore } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { laneEntries } from "./menus.tsx";
import { toggleBookmark, writeNote } from "./notes.ts";
import { shownTimeline as handle } from "./shown.ts";
import type { TimelineTarget } from "./types.ts";

const run = (id: string) => () => void runCommand(id);

export function entriesFor(at: TimelineTarget | null): readonly MenuEntry[] {
  const { eventLog, mode, following, cursor, clocksFrom, detail, select, setCursor, countClocksFrom } =
    labStore.getState();
  const isStory = detail === "story";
  const countsClocks = !isStory && !hasDiagramClock(eventLog);
  const moment: MenuEntry[] =
    at?.kind === "time" ? [{ label: "Show the lab at this moment", run: () => setCursor(at.at) }] : [];
  if (at?.kind === "event") {
    const event = eventLog.event(at.id);
    if (event !== undefined)
      moment.push({ label: "Show the lab at this moment", run: () => setCursor(event.at) });
    const key = event?.key;
    moment.push(
      { label: "Why?", keys: "Y", run: run("why") },
      { label: "Begin a path here", keys: "E", run: run("path.from") },
      { label: "Find the path to here", keys: "Shift+E", run: run("path.to") },
      isStory
        ? { label: "Show its recorded events", keys: "Enter", run: run("detail.messages") }
        : { label: "Zoom to event", run: () => handle.current?.zoomTo(at.id) },
      { label: "Go to the cause", keys: "[", run: run("timeline.cause") },
      { label: "Go to the effect", keys: "]", run: run("timeline.effect") },
    );
    if (event !== undefined && hasRecord(labStore.getState(), event))
      moment.push({ label: showRecordLabel, run: () => showRecord(event) });
    if (key !== undefined) moment.push({ label: `Select ${key}`, run: () => select({ kind: "key", key }) });
  }
  if (at?.kind === "node")
    moment.push(
      ...(mode.kind === "live"
        ? [...nodeMenu(at.node), { label: "Lane", entries: laneEntries(at.node) }]
        : laneEntries(at.node)),
      perspectiveItem(at.node),
    );
  const from = at?.kind === "time" ? at.at : at?.kind === "event" ? eventLog.event(at.id)?.at : undefined;
  if (from !== undefined) {
    const place = { at: from, ...(at?.kind === "event" && { event: at.id }) };
    moment.push(
      { label: "Write a note here…", keys: "M", run: () => writeNote(place) },
      { label: "Set or remove a bookmark", keys: "Shift+M", run: () => toggleBookmark(place) },
      ...(countsClocks ? [{ label: "Count clocks from here", run: () => countClocksFrom(from) }] : []),
    );
  }
  if (clocksFrom !== null && countsClocks)
    moment.push({ label: "Count clocks from the beginning", run: () => countClocksFrom(null) });
  return [
    ...moment,
    ...(moment.length > 0 ? (["separator"] as const) : []),
    { label: "Fit all", run: () => handle.current?.fit() },
    ...(mode.kind === "live"
      ? [{ label: "Follow the present", keys: "N", checked: following, run: run("timeline.follow") }]
      : []),
    ...(cursor === null ? [] : [{ label: "Back to the present", run: () => setCursor(null) }]),
  ];
}
