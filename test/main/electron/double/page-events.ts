/** What Electron hears from a page without a preload: keys and right clicks that it has left alone, and its full screen. */
import type { EventEmitter } from "node:events";
import type { Page } from "playwright-core";
import { Menu } from "./menu.ts";

/** It is sent to the page as text, and uses nothing from outside itself. */
function listenInPage(): void {
  const { doubleReport } = window as unknown as { doubleReport: (name: string, value: unknown) => void };
  // Each handler of the page has had its turn by the next task.
  const ifLeftAlone = (event: Event, name: string, value: unknown) =>
    setTimeout(() => event.defaultPrevented || doubleReport(name, value));
  let wasFull = false;
  addEventListener(
    "fullscreenchange",
    () => {
      const isFull = document.fullscreenElement !== null;
      // The event waits for the next frame, and the page may have changed back by then. Electron hears both changes.
      if (isFull === wasFull) doubleReport("full-screen", !isFull);
      doubleReport("full-screen", (wasFull = isFull));
    },
    true,
  );
  addEventListener(
    "keydown",
    (event) => {
      const key = event.key.length === 1 ? event.key.toUpperCase() : event.key.replace("Arrow", "");
      const modifiers =
        (event.ctrlKey || event.metaKey ? "CmdOrCtrl+" : "") + (event.shiftKey ? "Shift+" : "");
      ifLeftAlone(event, "key", modifiers + (key === " " ? "Space" : key));
    },
    true,
  );
  addEventListener(
    "contextmenu",
    (event) => {
      const isEditable = (event.target as Element).matches(":read-write");
      const selectionText = String(getSelection());
      const canCopy = selectionText !== "";
      const editFlags = { canCut: isEditable && canCopy, canCopy, canPaste: isEditable, canSelectAll: true };
      ifLeftAlone(event, "click", { isEditable, selectionText, editFlags, frame: null });
    },
    true,
  );
}

export async function reportPageEvents(page: Page, contents: EventEmitter): Promise<void> {
  await page.exposeFunction("doubleReport", (name: string, value: unknown) => {
    if (name === "key") Menu.getApplicationMenu()?.offerKey(value as string);
    else if (name === "click") contents.emit("context-menu", {}, value);
    else contents.emit("html-full-screen", value);
  });
  await page.addInitScript(listenInPage);
}
