/** Keeps the subject, the moment and the selection of a tab over a reload. */
import { parseJson } from "../../shared/text/json.ts";
import { pageStorage } from "../base/host/page-storage.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { chooseSubject } from "../base/subject.ts";

const storageKey = "lightcone.subject.1";

function keptOf({ session, eventLog, subject, cursor, selection, anchor, marked }: LabStore) {
  return { session, first: eventLog.first, subject, cursor, selection, anchor, marked: [...marked] };
}

/** Must be called once. */
export function keepSubjectOverReloads(): void {
  const storage = pageStorage("sessionStorage");
  if (storage === null) return;
  addEventListener("pagehide", () =>
    storage.setItem(storageKey, JSON.stringify(keptOf(labStore.getState()))),
  );
  const kept = parseJson(storage.getItem(storageKey) ?? "null") as ReturnType<typeof keptOf> | null;
  // A link says itself what it shows.
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (!kept || navigation?.type !== "reload") return;
  const stop = labStore.subscribe(({ session, eventLog, loading, setCursor }) => {
    if (session !== kept.session || eventLog.size === 0 || eventLog.first !== kept.first || loading !== null)
      return;
    stop();
    const { subject, marked, cursor, selection, anchor } = kept;
    if (subject !== null) chooseSubject(subject, marked);
    if (cursor !== null) setCursor(cursor);
    if (selection !== null) labStore.setState({ selection, anchor });
  });
}
