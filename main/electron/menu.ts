/** The menu bar: the commands that the window describes, among the items that only the application can carry out. */
import { app, type BrowserWindow, Menu, type MenuItemConstructorOptions } from "electron";
import { type MenuBar, type MenuName, menuNames } from "../../shared/contract/bridge.ts";
import { channels } from "./channels.ts";
import { itemsOf, menuBarSchema } from "./menu-entries.ts";
import { answerPage } from "./page-requests.ts";

type Items = MenuItemConstructorOptions[];

/** The application's own items. */
export interface OwnItems {
  readonly open: Items;
  readonly zoom: Items;
  readonly reload: MenuItemConstructorOptions;
  readonly manual: MenuItemConstructorOptions;
  readonly help: Items;
  readonly about: MenuItemConstructorOptions;
  readonly closing: Items;
  /** `start` runs the command that presents. */
  readonly displays: (start: () => void, canStart: boolean) => Items;
}

const separator: MenuItemConstructorOptions = { type: "separator" };
const roles = (...names: NonNullable<MenuItemConstructorOptions["role"]>[]): Items =>
  names.map((role) => ({ role }));

/** `bar` is null until the page has loaded. */
function menuTemplate(bar: MenuBar | null, own: OwnItems, run: (id: string) => void): Items {
  const isMac = process.platform === "darwin";
  const of = (name: MenuName) => itemsOf(bar?.[name] ?? [], run);
  const undo = of("Edit").length > 0 ? of("Edit") : roles("undo", "redo");
  const [lecture] = bar?.Present ?? [];
  const displays =
    typeof lecture === "object" && "id" in lecture
      ? own.displays(() => run(lecture.id), lecture.enabled && lecture.checked !== true)
      : [];
  const whole: Partial<Record<MenuName, Items>> = {
    File: [...own.open, ...of("File"), separator, ...(isMac ? roles("close") : own.closing)],
    Edit: [...undo, separator, ...roles("cut", "copy", "paste", "selectAll")],
    View: [
      ...of("View"),
      separator,
      ...own.zoom,
      // F11 is used by the window itself, to fill it with one view.
      { role: "togglefullscreen", accelerator: isMac ? "Control+Command+F" : "Shift+F11" },
      separator,
      own.reload,
      ...(app.isPackaged ? [] : roles("toggleDevTools")),
    ],
    Present: of("Present").toSpliced(1, 0, ...displays),
  };
  const hiding = roles("hide", "hideOthers", "unhide");
  const ofApp = [own.about, separator, ...roles("services"), separator, ...hiding, separator, ...own.closing];
  const help = [own.manual, ...of("Help"), separator, ...own.help, ...(isMac ? [] : [own.about])];
  return [
    ...(isMac ? [{ label: app.name, submenu: ofApp }] : []),
    ...menuNames
      .filter((name) => name !== "Help")
      .map((name) => ({ label: `&${name}`, submenu: whole[name] ?? of(name) }))
      .filter(({ submenu }) => submenu.length > 0),
    // The role brings "Zoom", which does nothing outside macOS.
    isMac ? { role: "windowMenu" } : { label: "&Window", submenu: roles("minimize", "close") },
    { role: "help", label: "&Help", submenu: help },
  ];
}

/** Some desktops never say that a menu has closed. */
const openMsMax = 10_000;

export class ApplicationMenu {
  readonly #window: BrowserWindow;
  readonly #own: () => OwnItems;
  #bar: MenuBar | null = null;
  /** Set while a menu is open. Replacing it then would close it under the pointer. */
  #whileOpen: NodeJS.Timeout | undefined;
  #isStale = false;

  constructor(window: BrowserWindow, own: () => OwnItems) {
    this.#window = window;
    this.#own = own;
    answerPage(window, channels.menuBar, menuBarSchema, (bar) => {
      this.#bar = bar;
      this.update();
    });
    this.update();
  }

  /** Builds the menus again, as soon as none is open. */
  update(): void {
    this.#isStale = this.#whileOpen !== undefined;
    if (this.#isStale || this.#window.isDestroyed()) return;
    const menu = Menu.buildFromTemplate(menuTemplate(this.#bar, this.#own(), (id) => void this.#run(id)));
    // macOS tells the bar, and the other systems tell the menu that opens.
    for (const each of [menu, ...menu.items.flatMap(({ submenu }) => submenu ?? [])]) {
      each.on("menu-will-show", () => this.#closeIn(openMsMax));
      // The chosen item is activated after this event, and needs its menu until then.
      each.on("menu-will-close", () => this.#closeIn(100));
    }
    Menu.setApplicationMenu(menu);
  }

  #closeIn(ms: number): void {
    clearTimeout(this.#whileOpen);
    this.#whileOpen = setTimeout(() => {
      this.#whileOpen = undefined;
      if (this.#isStale) this.update();
    }, ms).unref();
  }

  /** A page may fill the screen or choose files only after a click or a key. The click in the menu must count as one. */
  async #run(commandId: string): Promise<void> {
    const contents = this.#window.webContents;
    try {
      await contents.executeJavaScript("undefined", true);
      contents.send(channels.menu, commandId);
    } catch {
      // The page has gone, and the command with it.
    }
  }
}
