/**
 * Gives the window what people expect of a desktop application: menus, dialogs for files, zoom, full screen, and a
 * question before it closes.
 */
import {
  app,
  type BrowserWindow,
  type ContextMenuParams,
  Menu,
  type MenuItemConstructorOptions,
  type WebContents,
} from "electron";
import type { LabService } from "../../shared/contract/server.ts";
import { askBeforeClosing } from "./closing.ts";
import { FileDialogs } from "./file-dialogs.ts";
import { helpItems } from "./help.ts";
import { ApplicationMenu } from "./menu.ts";
import type { OpenedFiles } from "./opened-files.ts";
import { OpenWork } from "./open-work.ts";
import type { Preferences } from "./preferences.ts";
import { RecentFiles } from "./recent-files.ts";
import type { Reloading } from "./reloading.ts";
import { Saving } from "./saving.ts";
import { SecondDisplay } from "./second-display.ts";
import { Zoom } from "./zoom.ts";

interface Equipment {
  readonly lab: LabService;
  readonly opened: OpenedFiles;
  readonly preferences: Preferences;
  readonly reloading: Reloading;
  readonly version: string;
}

/** Returns the lab that the page must be given, so that its transfers and saved sessions are noticed. */
export function equipWindow(window: BrowserWindow, equipment: Equipment): LabService {
  const { lab, opened, preferences, reloading, version } = equipment;
  const update = () => menu.update();
  const dialogs = new FileDialogs(window, preferences);
  const saving = new Saving(window, dialogs);
  const recent = new RecentFiles(window, preferences, update);
  const zoom = new Zoom(preferences, update);
  const displays = new SecondDisplay(window, update);
  const work = new OpenWork(window, lab);
  const help = helpItems(window, version);
  const open: MenuItemConstructorOptions = {
    id: "file.open",
    label: "Open a recording…",
    accelerator: "CmdOrCtrl+Shift+O",
    click: () => void dialogs.askForSessions().then((paths) => paths.length > 0 && opened.open(...paths)),
  };
  const closing = askBeforeClosing(window, preferences, (withCluster) => [
    ...saving.losses(),
    ...work.losses(withCluster),
  ]);
  const menu: ApplicationMenu = new ApplicationMenu(window, () => ({
    ...help,
    open: [open, recent.item((path) => opened.open(path))],
    zoom: zoom.items(),
    reload: reloading.item(),
    closing: closing(),
    displays: (start, canStart) => displays.items(start, canStart),
  }));
  opened.onOpened((path) => recent.add(path));
  forEachPage(window, (contents) => {
    offerTextMenu(contents);
    zoom.follow(contents);
  });
  // Only now, because a menu bar that arrives during the full screen would be shown in it.
  keepFullScreen(window, preferences);
  return {
    on: (name, listener) => lab.on(name, listener),
    async dispatch(name, params) {
      const result = await lab.dispatch(name, params);
      work.note(name, params);
      if (name === "session.export") recent.add((params as { path: string }).path);
      return result;
    },
  };
}

/** The window's own page, and those that come later: the presenter's notes and the manual. */
function forEachPage(window: BrowserWindow, equip: (contents: WebContents) => void): void {
  equip(window.webContents);
  app.on("web-contents-created", (_event, contents) => equip(contents));
}

function textMenuItems({
  isEditable,
  selectionText,
  editFlags,
}: ContextMenuParams): MenuItemConstructorOptions[] {
  if (!isEditable) return selectionText.trim() === "" ? [] : [{ role: "copy" }];
  return [
    { role: "cut", enabled: editFlags.canCut },
    { role: "copy", enabled: editFlags.canCopy },
    { role: "paste", enabled: editFlags.canPaste },
    { type: "separator" },
    { role: "selectAll", enabled: editFlags.canSelectAll },
  ];
}

/**
 * The context menu of text fields and of selected text, which Electron does not have by itself. Where the page
 * shows a menu of its own, it cancels the click, and no event arrives here.
 */
function offerTextMenu(contents: WebContents): void {
  contents.on("context-menu", (_event, params) => {
    const items = textMenuItems(params);
    // With the frame, macOS adds its own services for the text.
    if (items.length > 0)
      Menu.buildFromTemplate(items).popup(params.frame === null ? {} : { frame: params.frame });
  });
}

/** A window that filled the screen does so again at the next start. The full screen of lecture mode does not count. */
function keepFullScreen(window: BrowserWindow, preferences: Preferences): void {
  if (preferences.values.isFullScreen) window.setFullScreen(true);
  let isPresenting = false;
  window.on("enter-html-full-screen", () => (isPresenting = true));
  window.on("leave-html-full-screen", () => (isPresenting = false));
  // These events come before those of the page, and on Windows before the change itself.
  const remember = () =>
    setImmediate(() => {
      if (!isPresenting && !window.isDestroyed()) preferences.set({ isFullScreen: window.isFullScreen() });
    });
  window.on("enter-full-screen", remember);
  window.on("leave-full-screen", remember);
}
