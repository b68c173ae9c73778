import { applyTheme, onSystemTheme } from "../base/theme.ts";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import type { LabConnection } from "../../shared/contract/contract.ts";
import { Shell } from "./shell.tsx";
import { viewIds } from "./views.ts";
import { handleKey } from "../base/commands.ts";
import type { Files } from "../base/host/files.ts";
import { exposeIdle } from "../base/idle.ts";
import { kinds } from "../base/kind-views.ts";
import { pageStorage } from "../base/host/page-storage.ts";
import { releaseFocusAfterClicks } from "../base/pointer-focus.ts";
import { loadPrefs, prefsOf, samePrefs, savePrefs } from "../base/prefs.ts";
import { withPageRuns } from "../base/session/page-runs.ts";
import { withCountedWork } from "../base/session/counted-work.ts";
import { watchLab } from "../base/session/lab-watch.ts";
import { withRepeatedReads } from "../base/session/repeated-reads.ts";
import { startSessionLoop } from "../base/session/session-loop.ts";
import { labStore } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { followBrowserHistory } from "../session/browser-history.ts";
import { followDowntimes } from "../base/subject.ts";
import { keepSubjectOverReloads } from "../session/reload.ts";
import { keepSlideOverReloads } from "../slides/reload.ts";

// Only the start needs the ids of the views. Without this, `npm run dev` would reload the page after many edits of a view.
import.meta.hot?.accept("./views.ts", () => undefined);

const root = () => createRoot(document.querySelector("#lab")!);

/** Opens the lab's window over a connection. Desktop shell, browser and exported page differ only in these arguments. */
export function startWindow(connection: LabConnection, files: Files | null): void {
  const storage = pageStorage("localStorage");
  if (storage !== null) labStore.setState(loadPrefs(storage));
  applyTheme(labStore.getState().theme);
  onSystemTheme(() => applyTheme(labStore.getState().theme));
  labStore.subscribe((state, before) => {
    if (state.theme !== before.theme) applyTheme(state.theme);
    if (storage !== null && !samePrefs(state, before)) savePrefs(storage, prefsOf(state));
  });
  document.addEventListener("keydown", handleKey);
  releaseFocusAfterClicks();
  for (const { start } of kinds) start?.();
  exposeIdle(startSessionLoop(withCountedWork(withPageRuns(withRepeatedReads(connection))), files));
  const { isPage, isSite } = labStore.getState();
  // These two follow their own addresses.
  if (!isPage && !isSite) followBrowserHistory();
  if (!isPage && !isSite) watchLab(connection);
  keepSubjectOverReloads(viewIds);
  followDowntimes();
  keepSlideOverReloads();
  root().render(
    <StrictMode>
      <Shell />
    </StrictMode>,
  );
}

/** Shows a page without a lab that says why, and what to do. */
export function refuse(title: string, text: string): void {
  applyTheme("system");
  root().render(<EmptyState title={title}>{text}</EmptyState>);
}
