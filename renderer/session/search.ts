import type { RecordedEvent } from "../../shared/events/event.ts";
import { runCommand } from "../base/commands.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { everything, matcherOf } from "../../shared/trace/search/matcher.ts";
import { isCausal, type QueryScope } from "../../shared/trace/search/query.ts";
import { scopeOf } from "../base/session/searching.ts";
import { showEvent } from "../base/show-event.ts";

/**
 * The next event after `from` that matches the search, or the previous one. At the end, the search continues from the
 * other end. Null when no event matches. A backward search without `from` finds the newest event about a key with
 * exactly this name, if there is one.
 */
export function nextMatch(
  all: readonly RecordedEvent[],
  text: string,
  from: number | null,
  direction: 1 | -1,
  scope?: QueryScope,
): RecordedEvent | null {
  if (text.trim() === "") return null;
  const isMatch = matcherOf({ ...everything, text }, scope);
  const named =
    from === null && direction === -1 ? all.findLast((event) => event.key === text.trim()) : undefined;
  if (named !== undefined) return named;
  const at = from === null ? -1 : all.findIndex((event) => event.id === from);
  const start = at === -1 && direction === -1 ? 0 : at;
  for (let away = 1; away <= all.length; away++) {
    const event = all.at((start + away * direction) % all.length);
    if (event !== undefined && isMatch(event)) return event;
  }
  return null;
}

let forget = () => {};

/**
 * Selects the next event that matches the search and brings it into view. While the session is still being read, waits
 * for a match, until the person searches for or selects something else.
 */
export function selectMatch(direction: 1 | -1): void {
  forget();
  if (goToMatch(direction)) return;
  const { eventLog, search, selection } = labStore.getState();
  forget = labStore.subscribe((state) => {
    const isWanted = state.eventLog === eventLog && state.search === search && state.selection === selection;
    if (isWanted && state.loading !== null) return;
    forget();
    if (isWanted) goToMatch(direction);
  });
}

/** Returns false when the next match is not known yet, because the session is still being read. */
function goToMatch(direction: 1 | -1): boolean {
  const { eventLog, loading, search, select, selection } = labStore.getState();
  const from = selection?.kind === "event" ? selection.id : null;
  const found = nextMatch(eventLog.all, search, from, direction, scopeOf(labStore.getState()));
  const isNear = found !== null && (from === null || (found.id - from) * direction > 0);
  if (loading === null && eventLog.isPart && !isNear && !isCausal(search)) {
    void goToDistantMatch(direction, from);
    return true;
  }
  // The end of the session is only known when all of it has been read. Before that, there is no last match, and the
  // search cannot continue from the other end.
  const isAhead = found !== null && direction === 1 && found.id > (from ?? 0);
  if (loading !== null && !isAhead) return false;
  if (found === null || found.id === from) return true;
  select({ kind: "event", id: found.id });
  runCommand("timeline.centre");
  return true;
}

/** Asks the lab for a match in the part of the session that the page does not hold, and goes there. */
async function goToDistantMatch(direction: 1 | -1, from: number | null): Promise<void> {
  const { eventLog, run, search, session } = labStore.getState();
  const backward = direction === -1;
  const start = from ?? (backward ? (eventLog.all[0]?.id ?? 1) : 0);
  const answer = await run("events.find", {
    session: session!,
    text: search,
    from: start,
    backward,
    query: true,
  });
  if (answer === undefined || labStore.getState().search !== search) return;
  if (answer.found === null) {
    showToast({ level: "info", text: `No event of this session matches “${search.trim()}”.` });
    return;
  }
  await showEvent(answer.found.id, answer.found.at);
}
