/** A user who acts at random, with the pointer and the keyboard only. It also judges how dialogs take its input. */
import { createHash } from "node:crypto";
import type { Page } from "playwright-core";
import { type Draw, drawFrom } from "../../../shared/draw.ts";
import { type Control, isTextField } from "./controls.ts";
import { type Finding, findingsOf } from "./screen-rules.ts";

export const sizes = [
  [1024, 768],
  [1280, 720],
  [1366, 768],
  [1440, 900],
  [1920, 1080],
] as const;

export interface Action {
  /** For the list that a failure prints. */
  readonly words: string;
  /** What the user has clicked or confirmed. */
  readonly named: readonly string[];
  /** False when the action was about something other than the selection, such as an item of a menu. */
  readonly maySelect: boolean;
  readonly findings: readonly Finding[];
}

const shortcuts =
  "k p r x h o y e f n g i c m j l ? / , . [ ] a d w s 1 2 3 Space Shift+H ControlOrMeta+Z ControlOrMeta+E PageUp PageDown ArrowUp ArrowDown ArrowLeft ArrowRight Tab Shift+Tab Enter F11".split(
    " ",
  );
const keys = ["cart", "k", "seat:12A", "user/4711/preferences/notifications/weekly-digest", "größe 🛒"];
const values = [
  "milk",
  "eggs",
  "7",
  "two words",
  '{"items":["milk","eggs"]}',
  "x".repeat(300),
  "a long value ".repeat(20),
];
const searches = [
  "",
  "show",
  "theme",
  "detail",
  "clocks",
  "node",
  "without its clock",
  "snapshot",
  "disk",
  "export",
];

const topDialog = "dialog[open] >> nth=-1";

/** Controls that differ only in numbers or late in their names are of one kind. */
const kindOf = ({ role, name }: Control) => `${role} ${name.replaceAll(/[\d.,:]+/g, "0").slice(0, 24)}`;

export class User {
  readonly #page: Page;
  readonly #seed: number;
  readonly #address: string;
  #step = 0;
  #draw: Draw;
  /** The node of the latest fault. People try next what has become of it. */
  #faulty: string | undefined;
  /** How often each control was used. */
  readonly #uses = new Map<string, number>();

  /** `address`: of a node that the user may join. */
  constructor(page: Page, seed: number, address: string) {
    [this.#page, this.#seed, this.#address] = [page, seed, address];
    this.#draw = drawFrom(seed);
  }

  async act(controls: readonly Control[]): Promise<Action> {
    // Each step draws anew, so that a screen which differs by timing changes no later choice.
    this.#draw = drawFrom(this.#seed * 100_003 + ++this.#step);
    const layer = controls.filter(({ isInLayer }) => isInLayer);
    const hasMenu = (await this.#page.getByRole("menu").count()) > 0;
    if (hasMenu) return this.#inMenu(layer.filter(({ role }) => role.startsWith("menu")));
    if ((await this.#page.locator("dialog[open]").count()) > 0) return this.#inDialog(layer);
    const named = (pattern: RegExp) => controls.filter(({ name }) => pattern.test(name));
    const ofRole = (wanted: string) => controls.filter(({ role }) => role === wanted);
    return this.#oneOf([
      [34, () => this.#use(controls)],
      [10, () => this.#use(named(/^(Write|Read)$/), controls)],
      [
        8,
        () =>
          this.#use(
            controls.filter(({ path }) => path.includes("Lab controls")),
            named(/^Lab$/),
            controls,
          ),
      ],
      [4, () => this.#use(named(/^(Kill|Restart|End: )/), controls)],
      [5, () => this.#use(ofRole("treeitem"), controls)],
      [5, () => this.#use(ofRole("treeitem").slice(-1), controls)],
      [4, () => this.#use(ofRole("tab"), controls)],
      [4, () => this.#use(named(/^Lab$/), controls)],
      [8, () => this.#press(this.#draw.one(shortcuts))],
      [4, () => this.#press("Escape")],
      [6, () => this.#palette()],
      [10, () => this.#point()],
      [2, () => this.#resize()],
    ]);
  }

  #oneOf(choices: readonly (readonly [weight: number, act: () => Promise<Action>])[]): Promise<Action> {
    return this.#draw.one(choices.flatMap(([weight, act]) => Array.from({ length: weight }, () => act)))();
  }

  #inMenu(items: readonly Control[]): Promise<Action> {
    const innermost = items.filter(({ path }) => path.join() === items.at(-1)!.path.join());
    return items.length === 0 || this.#draw.chance(0.08) ? this.#press("Escape") : this.#use(innermost);
  }

  #inDialog(all: readonly Control[]): Promise<Action> {
    const controls = all.filter(({ name }) => !/^(Close|Cancel)$/.test(name));
    if (controls.length === 0) return this.#escape();
    const fields = controls.filter(isTextField);
    const main = controls.filter(({ element }) => element === "button/submit");
    return this.#oneOf([
      [8, () => this.#use(controls)],
      [3, () => this.#use(fields, controls)],
      [6, () => this.#use(main, controls.slice(-1))],
      [3, () => this.#escape()],
      [1, () => this.#press("Tab")],
    ]);
  }

  /** Prefers controls that were rarely used. One more control on the screen seldom changes the choice. */
  #choose(controls: readonly Control[]): Control {
    const rankOf = (control: Control) => {
      const hash = createHash("sha1")
        .update(`${this.#seed} ${this.#step} ${kindOf(control)}`)
        .digest();
      return Math.log((hash.readUInt32BE() + 1) / 2 ** 32) * (1 + 2 * (this.#uses.get(kindOf(control)) ?? 0));
    };
    const kind = kindOf(controls.reduce((best, each) => (rankOf(each) > rankOf(best) ? each : best)));
    this.#uses.set(kind, (this.#uses.get(kind) ?? 0) + 1);
    const alike = controls.filter((control) => kindOf(control) === kind);
    const ofFaulty = alike.find(({ name }) => this.#faulty !== undefined && name.includes(this.#faulty));
    return ofFaulty !== undefined && this.#draw.chance(0.7) ? ofFaulty : this.#draw.one(alike);
  }

  /** Uses a control of the first list that has one. */
  async #use(...lists: (readonly Control[])[]): Promise<Action> {
    const controls = lists.find((list) => list.length > 0);
    return controls === undefined ? this.#press("Escape") : this.click(this.#choose(controls));
  }

  async click(control: Control): Promise<Action> {
    const { role, name, path, x, y, isInLayer, isChoice, element } = control;
    const { mouse, keyboard } = this.#page;
    const isPalette = path.includes("Command palette");
    const action = {
      words: `click the ${role} “${name.slice(0, 60)}”${path.length > 0 ? ` in ${path.at(-1)!.slice(0, 40)}` : ""}`,
      named: isInLayer ? [name, ...path] : [name],
      maySelect: !isInLayer || isPalette,
      findings: [],
    };
    const formField = this.#page.locator("dialog[open]:not(:modal) input[data-focus]");
    if (/^(menuitem|option)/.test(role)) this.#faulty = /node-\d+/.exec(name)?.[0] ?? this.#faulty;
    await mouse.click(x, y);
    if (element.startsWith("select")) {
      for (let down = this.#draw.below(4); down > 0; down--) await keyboard.press("ArrowDown");
      await keyboard.press("Enter");
    }
    if (isTextField(control)) {
      await keyboard.press("ControlOrMeta+A");
      return this.#type(action, this.#textFor(control), isInLayer);
    }
    // In a small form, people choose an option and type on.
    const isOption = isChoice && isInLayer && (await formField.count()) > 0;
    return isOption ? this.#type(action, this.#draw.one(["tea", "rice", "9"]), true) : action;
  }

  #textFor({ name, element, role }: Control): string {
    if (element === "input/number") return String(this.#draw.one([0, 1, 2, 3, 5, 50]));
    if (name === "Address") return this.#draw.chance(0.7) ? this.#address : "nowhere";
    return this.#draw.one(
      role === "combobox" && name !== "Key" ? [...searches.slice(1), "cart"] : name === "Key" ? keys : values,
    );
  }

  async #type(action: Action, text: string, isJudged: boolean): Promise<Action> {
    const { keyboard } = this.#page;
    // Long texts are pasted.
    await keyboard.type(text.slice(0, 3));
    if (text.length > 3) await keyboard.insertText(text.slice(3));
    const typed = await this.#page.evaluate(() => (document.activeElement as HTMLInputElement | null)?.value);
    const isLost = isJudged && typed?.includes(text.slice(0, 3)) !== true;
    return {
      ...action,
      words: `${action.words}, and type “${text.slice(0, 30)}”`,
      findings: findingsOf("dialog", isLost ? [`typing reaches no field after: ${action.words}`] : []),
    };
  }

  async #press(key: string): Promise<Action> {
    const named = await this.#page.evaluate(() => {
      const focused = document.activeElement;
      const layer = focused?.closest("dialog, [role=menu]");
      const isControl = focused?.matches("button, [role^=menuitem]") === true;
      return isControl
        ? [focused.ariaLabel ?? focused.textContent, layer?.querySelector("h2")?.textContent ?? ""]
        : [];
    });
    await this.#page.keyboard.press(key);
    return { words: `press ${key}`, named, maySelect: true, findings: [] };
  }

  readonly #escape = (): Promise<Action> => this.escape();

  async escape(): Promise<Action> {
    const dialog = (await this.#page.$(topDialog)) ?? null;
    const title = await dialog?.evaluate((each) => each.ariaLabel ?? each.querySelector("h2")?.textContent);
    const action = await this.#press("Escape");
    await this.#page.evaluate(
      () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))),
    );
    const isOpen = await dialog?.evaluate((each) => each.isConnected && each.hasAttribute("open"));
    return {
      ...action,
      findings: findingsOf("dialog", isOpen ? [`one Escape does not close “${title}”`] : []),
    };
  }

  async #palette(): Promise<Action> {
    await this.#page.keyboard.press("ControlOrMeta+Shift+P");
    const action = { words: "open the palette", named: [], maySelect: false, findings: [] };
    const search = this.#draw.one(searches);
    const isOpen = await this.#page
      .locator(topDialog)
      .waitFor({ timeout: 2_000 })
      .then(
        () => true,
        () => false,
      );
    return isOpen && search !== "" ? this.#type(action, search, true) : action;
  }

  /** The timeline and the charts are drawn, so the pointer also goes to places without a control. */
  async #point(): Promise<Action> {
    const { mouse, keyboard } = this.#page;
    const { width, height } = this.#page.viewportSize()!;
    const [x, y] = [this.#draw.between(10, width - 10), this.#draw.between(100, height - 10)];
    const named = await this.#page.evaluate(
      ([left, top]) => {
        const control = document.elementFromPoint(left!, top!)?.closest("button");
        return control ? [control.ariaLabel ?? control.textContent] : [];
      },
      [x, y],
    );
    const gestures = {
      click: () => mouse.click(x, y),
      "right-click": () => mouse.click(x, y, { button: "right" }),
      "Shift+click": () =>
        keyboard
          .down("Shift")
          .then(() => mouse.click(x, y))
          .then(() => keyboard.up("Shift")),
      scroll: () => mouse.move(x, y).then(() => mouse.wheel(0, this.#draw.one([-400, 400]))),
      drag: async () => {
        await mouse.move(x, y);
        await mouse.down();
        await mouse.move(Math.max(0, x - 120), y, { steps: 3 });
        await mouse.up();
      },
    };
    const [name, gesture] = this.#draw.one(Object.entries(gestures));
    await gesture();
    return { words: `${name} at ${x}, ${y}`, named, maySelect: true, findings: [] };
  }

  async #resize(): Promise<Action> {
    const [width, height] = this.#draw.one(sizes);
    // A window in full screen has no size to change.
    const before = this.#page.viewportSize()!;
    const isResized = await this.#page.setViewportSize({ width, height }).then(
      () => true,
      () => false,
    );
    if (!isResized) {
      await this.#page.setViewportSize(before).catch(() => undefined);
      return this.#press("Escape");
    }
    return { words: `resize the window to ${width}×${height}`, named: [], maySelect: false, findings: [] };
  }
}
