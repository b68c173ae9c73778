/** Brings events into view on the timeline, wherever they are in the session. */
import type { TimeMs } from "../../shared/ids.ts";
import { runCommand } from "./commands.ts";
import { labStore } from "./store.ts";

let forget = () => {};

/** Selects an event. If the page does not hold it, its part of the session is read first. */
export async function showEvent(id: number, at?: TimeMs): Promise<void> {
  forget();
  const { run, search, select, session, setCursor } = labStore.getState();
  const go = (): boolean => {
    if (labStore.getState().eventLog.event(id) === undefined) return false;
    forget();
    labStore.setState({ unfolding: false });
    select({ kind: "event", id });
    runCommand("timeline.centre");
    return true;
  };
  if (go() || session === null) return;
  const moment = at ?? (await run("events.page", { session, after: id - 1, limit: 1 }))?.events[0]?.at;
  if (moment === undefined) return;
  forget = labStore.subscribe((state) => {
    if (state.search === search && state.session === session) go();
    else forget();
  });
  setCursor(moment);
}

/**
 * Marks these events, and shows them together. The level of detail stays, because gossip would bury them. Only where it
 * would hide every one of them does it change: the story draws all marked events, but "messages" draws no gossip.
 */
export function showEvents(ids: readonly number[]): void {
  const { eventLog, detail } = labStore.getState();
  const onLanes = ids.flatMap((id) => eventLog.event(id) ?? []).filter(({ op }) => op !== "lab");
  const isAllGossip = onLanes.length > 0 && onLanes.every(({ op }) => op === "membership");
  labStore.setState({
    search: "",
    marked: new Set(ids),
    unfolding: false,
    detail: detail === "messages" && isAllGossip ? "everything" : detail,
  });
  runCommand("timeline.marked");
}
