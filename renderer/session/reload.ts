/** Keeps the subject, the moment, the selection and the open view of a tab over a reload. */
import { keepOverReload } from "../base/host/reload.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { chooseSubject } from "../base/subject.ts";
import type { ViewId } from "../base/view.ts";

const storageKey = "lightcone.subject.2";

function keptOf({
  session,
  eventLog,
  subject,
  cursor,
  selection,
  anchor,
  marked,
  view,
  keyChoice,
}: LabStore) {
  return {
    session,
    first: eventLog.first,
    subject,
    cursor,
    selection,
    anchor,
    marked: [...marked],
    view,
    keyChoice,
  };
}

/** Must be called once. */
export function keepSubjectOverReloads(viewIds: readonly ViewId[]): void {
  const kept = keepOverReload(storageKey, () => keptOf(labStore.getState()));
  if (kept === null) return;
  const stop = labStore.subscribe(({ session, eventLog, loading, setCursor }) => {
    if (session !== kept.session || eventLog.size === 0 || eventLog.first !== kept.first || loading !== null)
      return;
    stop();
    const { subject, marked, cursor, selection, anchor, keyChoice } = kept;
    if (subject !== null) chooseSubject(subject, marked);
    labStore.setState({ keyChoice });
    if (cursor !== null) setCursor(cursor);
    if (selection !== null) labStore.setState({ selection, anchor });
    if (viewIds.includes(kept.view ?? "")) labStore.setState({ view: kept.view });
  });
}
