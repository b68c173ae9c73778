/** Connects one window to the lab's contract, over Electron's IPC. Every sender is checked. */
import { type BrowserWindow, ipcMain } from "electron";
import type { HostFrame } from "../../shared/contract/contract.ts";
import { type LabService, serveConnection } from "../../shared/contract/server.ts";
import { channels } from "./channels.ts";
import { isTrustedSender } from "./security.ts";

interface DocumentLine {
  receive(frame: unknown): void;
  close(): void;
}

export function serveWindow(window: BrowserWindow, lab: LabService): void {
  const contents = window.webContents;
  let line: DocumentLine | undefined;

  ipcMain.on(channels.hello, (event, documentId: unknown) => {
    if (!isTrustedSender(event, contents) || typeof documentId !== "string") return;
    line?.close();
    line = openLine(window, lab, documentId);
  });
  ipcMain.on(channels.toHost, (event, frame: unknown) => {
    if (isTrustedSender(event, contents)) line?.receive(frame);
  });

  contents.on("render-process-gone", () => line?.close());
  window.once("closed", () => {
    line?.close();
    ipcMain.removeAllListeners(channels.hello);
    ipcMain.removeAllListeners(channels.toHost);
  });
}

/** The contract's channel for one loaded document. It closes with the window, or when the next document is loaded. */
function openLine(window: BrowserWindow, lab: LabService, documentId: string): DocumentLine {
  let isOpen = true;
  let onFrame: ((frame: unknown) => void) | undefined;
  let onClose: (() => void) | undefined;
  serveConnection(
    lab,
    {
      send(frame: HostFrame) {
        if (isOpen && !window.isDestroyed()) window.webContents.send(channels.toWindow, documentId, frame);
      },
      onFrame: (listener) => void (onFrame = listener),
      onClose: (listener) => void (onClose = listener),
    },
    () => performance.now(),
  );
  return {
    receive: (frame) => onFrame?.(frame),
    close() {
      isOpen = false;
      onClose?.();
    },
  };
}
