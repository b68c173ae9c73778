/** Answers requests of the window's page. The sender and the shape of each request are checked first. */
import { type BrowserWindow, ipcMain } from "electron";
import type { z } from "zod";
import { isTrustedSender } from "./security.ts";

/** A window has one listener for all its channels, because Node warns of more than ten. */
const channelsOf = new WeakMap<BrowserWindow, string[]>();

function removeWith(window: BrowserWindow, channel: string): void {
  const channels = channelsOf.get(window) ?? [];
  if (channels.length === 0)
    window.once("closed", () => channels.forEach((each) => ipcMain.removeHandler(each)));
  channels.push(channel);
  channelsOf.set(window, channels);
}

/** A foreign sender gets null. A malformed request is a mistake of our page, so it is rejected. */
export function answerPage<Request>(
  window: BrowserWindow,
  channel: string,
  schema: z.ZodType<Request>,
  answer: (request: Request) => unknown,
): void {
  const contents = window.webContents;
  ipcMain.handle(channel, async (event, request: unknown) =>
    isTrustedSender(event, contents) ? answer(schema.parse(request)) : null,
  );
  removeWith(window, channel);
}
