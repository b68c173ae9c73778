/**
 * Menu and MenuItem, with Electron's rules: a click moves the tick before the handler runs, a role takes the place of the
 * handler, and a greyed item cannot be chosen. Electron only logs an accelerator or a role that it does not know, and
 * leaves a dead item. Here that throws.
 */
import { EventEmitter } from "node:events";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { KeyboardEvent, MenuItemConstructorOptions, PopupOptions } from "electron";
import { eventually } from "../../../eventually.ts";

const typings = readFileSync(createRequire(import.meta.url).resolve("electron/electron.d.ts"), "utf8");
const roles = new Set(
  /interface MenuItemConstructorOptions[^]*?role\?: \((.*)\)/.exec(typings)![1]!.match(/\w+/g),
);

const acceleratorPattern =
  /^((Command|Cmd|Control|Ctrl|CommandOrControl|CmdOrCtrl|Alt|Option|Shift|Super|Meta)\+)*([!-*,-~]|F([1-9]|1\d|2[0-4])|Plus|Space|Tab|Backspace|Delete|Insert|Return|Enter|Up|Down|Left|Right|Home|End|PageUp|PageDown|Escape|Esc)$/;

/** What the roles that the product uses bring along. */
const ofRole: Readonly<Record<string, MenuItemConstructorOptions>> = {
  close: { accelerator: "CmdOrCtrl+W" },
  minimize: { accelerator: "CmdOrCtrl+M" },
  selectAll: { accelerator: "CmdOrCtrl+A" },
  undo: { accelerator: "CmdOrCtrl+Z" },
  windowMenu: { submenu: [{ role: "minimize" }, { role: "zoom" }, { role: "close" }] },
};

/** What was done through menus: the roles that were carried out, and the context menus that were shown. */
export const menus = { roles: [] as string[], popups: [] as Menu[] };

export class MenuItem {
  readonly options: MenuItemConstructorOptions;
  readonly submenu: Menu | undefined;
  checked: boolean;

  constructor(given: MenuItemConstructorOptions) {
    const { label, role, type, accelerator } = given;
    if (label === undefined && role === undefined && type !== "separator")
      throw new TypeError("Invalid template for MenuItem: must have at least one of label, role or type");
    if (role !== undefined && !roles.has(role)) throw new TypeError(`Unknown role ${role}`);
    if (accelerator !== undefined && !acceleratorPattern.test(accelerator))
      throw new TypeError(`Invalid accelerator ${accelerator}`);
    this.options = { ...ofRole[role ?? ""], ...given };
    this.checked = given.checked ?? false;
    const { submenu } = this.options;
    this.submenu = Array.isArray(submenu) ? Menu.buildFromTemplate(submenu) : undefined;
  }

  get enabled(): boolean {
    return this.options.enabled ?? true;
  }

  click(event: KeyboardEvent = { triggeredByAccelerator: false }): void {
    const { type, role, click, label } = this.options;
    if (!this.enabled) throw new Error(`${label} is greyed out`);
    if (type === "checkbox") this.checked = !this.checked;
    if (role === undefined) click?.(this as never, undefined, event);
    else menus.roles.push(role);
  }
}

const isLine = (item: MenuItemConstructorOptions | undefined) =>
  item === undefined || item.type === "separator";

export class Menu extends EventEmitter {
  static #application: Menu | null = null;
  readonly items: MenuItem[] = [];

  /** Lines at an end, or behind another line, are left out. */
  static buildFromTemplate(template: MenuItemConstructorOptions[]): Menu {
    const folded = template.filter((item, index) => !isLine(item) || !isLine(template[index - 1]));
    const menu = new Menu();
    menu.items.push(
      ...(isLine(folded.at(-1)) ? folded.slice(0, -1) : folded).map((item) => new MenuItem(item)),
    );
    return menu;
  }

  static setApplicationMenu(menu: Menu | null): void {
    Menu.#application = menu;
  }

  static getApplicationMenu(): Menu | null {
    return Menu.#application;
  }

  get allItems(): MenuItem[] {
    return this.items.flatMap((item) => [item, ...(item.submenu?.allItems ?? [])]);
  }

  getMenuItemById(id: string): MenuItem | null {
    return this.allItems.find(({ options }) => options.id === id) ?? null;
  }

  popup(_options?: PopupOptions): void {
    menus.popups.push(this);
  }

  /** A key that the page has left alone. macOS offers it to every item, whatever `registerAccelerator` says. */
  offerKey(accelerator: string): void {
    const isMac = process.platform === "darwin";
    const item = this.allItems.find(
      ({ options, enabled }) =>
        enabled && options.accelerator === accelerator && (isMac || options.registerAccelerator !== false),
    );
    item?.click({ triggeredByAccelerator: true, metaKey: isMac && accelerator.startsWith("CmdOrCtrl+") });
  }
}

/** Resolves when the menu bar has the item and it is not greyed out. */
export const offered = (id: string): Promise<MenuItem> =>
  eventually(() => {
    const item = Menu.getApplicationMenu()?.getMenuItemById(id);
    if (item?.enabled !== true) throw new Error(`The menu does not offer ${id}.`);
    return item;
  });

export const choose = async (id: string): Promise<void> => (await offered(id)).click();
