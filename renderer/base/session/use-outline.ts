/**
 * The outline of the session that is shown. It is always that of the whole session: when the page holds only a part,
 * the lab makes it from its index, and sends the rows that have changed.
 */
import { create } from "zustand";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import { type OutlineUpdate, updated } from "../../../shared/trace/outline/revisions.ts";
import { emptyOutline, type Outline } from "../../../shared/trace/outline/types.ts";
import { isGoingOn, type LabStore, labStore } from "../store.ts";
import { isFlooded } from "./batching.ts";

const everyMs = { page: 250, flooded: 500, lab: 500, retry: 3_000 };
/** A past of more events than this would stop the page while it is folded. */
const pastMax = 20_000;

const useShown = create<{ readonly outline: Outline }>()(() => ({ outline: emptyOutline }));

const unread = () => ({ outline: emptyOutline, revision: 0, isAsking: false, isFinal: false });
/** What the lab has sent of this session. */
let sent = unread();
let timer: ReturnType<typeof setTimeout> | undefined;

export const comesFromLab = ({ eventLog }: LabStore): boolean =>
  eventLog.isPart || eventLog.earlier > pastMax;

/** Not throttled, unless it comes from the lab. */
export function currentOutline(): Outline {
  const state = labStore.getState();
  return comesFromLab(state) ? useShown.getState().outline : outlineOf(state.eventLog);
}

/** The same object while nothing has changed, and so is each row. */
export const useOutline = (): Outline => useShown(({ outline }) => outline);

function refreshIn(ms: number): void {
  timer ??= setTimeout(refresh, ms);
}

function refresh(): void {
  clearTimeout(timer);
  timer = undefined;
  const state = labStore.getState();
  if (comesFromLab(state)) void askLab(state);
  else useShown.setState({ outline: outlineOf(state.eventLog) });
}

async function askLab(state: LabStore): Promise<void> {
  const [{ connection, session }, known] = [state, sent];
  if (connection === null || session === null || known.isAsking) return;
  if (known.isFinal) return useShown.setState({ outline: known.outline });
  known.isAsking = true;
  // Making the index of a very long session outlasts a request. A later one gets the answer.
  const answer = await connection
    .call("events.outline", { session, since: known.revision })
    .catch(() => null);
  known.isAsking = false;
  if (known !== sent) return;
  if (answer === null) return refreshIn(everyMs.retry);
  const update = answer.update as OutlineUpdate;
  sent = {
    ...known,
    outline: updated(known.outline, update),
    revision: update.revision,
    isFinal: !isGoingOn(state),
  };
  if (comesFromLab(labStore.getState())) useShown.setState({ outline: sent.outline });
  if (!sent.isFinal) refreshIn(everyMs.lab);
}

labStore.subscribe((state, before) => {
  if (state.session !== before.session || state.connected !== before.connected) sent = unread();
  if (state.session !== before.session) useShown.setState({ outline: emptyOutline });
  const isRead = state.loading === null && before.loading !== null;
  // The events in view become a part when the present moves on without them.
  const isLeft = state.cursor !== before.cursor && state.eventLog.wholeTo !== null;
  if (state.session !== before.session || state.eventLog !== before.eventLog || isRead) refresh();
  else if ((state.eventLogVersion !== before.eventLogVersion || isLeft) && !sent.isAsking)
    refreshIn(isFlooded(state) ? everyMs.flooded : everyMs.page);
});
refresh();
