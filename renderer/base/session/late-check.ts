/** The check of a long session from elsewhere, which goes on behind its first picture. */
import { create } from "zustand";
import type { SessionInfo } from "../../../shared/contract/state.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { labStore } from "../store.ts";
import { showToast } from "../toasts.ts";
import { checkSession } from "../host/transfer.ts";

/** By the id of a session: its note as the check has left it. */
export const useLateNotes = create<Readonly<Record<string, string | undefined>>>()(() => ({}));

const running = new Set<string>();

/** A session that turns out to be damaged is closed. After a cancel it stays open. */
export async function checkBehind(session: SessionInfo): Promise<void> {
  const { id } = session;
  if (running.has(id)) return;
  running.add(id);
  try {
    useLateNotes.setState({ [id]: (await checkSession(session))?.note });
  } catch (error) {
    const { mode, backToLive } = labStore.getState();
    if (mode.kind === "recorded" && mode.session.id === id) backToLive();
    showToast({ level: "error", text: `“${session.name}” did not pass its check. ${messageOf(error)}` });
  } finally {
    running.delete(id);
  }
}
