/** The size of everything in the window, with the keys of a browser. It is kept between starts. */
import type { Input, MenuItemConstructorOptions, WebContents } from "electron";
import type { Preferences } from "./preferences.ts";

const factors = [0.5, 0.67, 0.75, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2, 2.5, 3];

type ZoomStep = "in" | "out" | "reset";

/** By character, so that the number pad and every layout work. */
const steps: Readonly<Record<string, ZoomStep>> = { "+": "in", "=": "in", "-": "out", "0": "reset" };

function stepOf({ type, key, code, control, meta, alt }: Input): ZoomStep | undefined {
  const hasModifier = process.platform === "darwin" ? meta && !control : control && !meta;
  // Windows reports AltGr as Ctrl and Alt.
  if (type !== "keyDown" || !hasModifier || alt) return undefined;
  // On a French keyboard, the key for 0 has another character without Shift.
  return steps[key] ?? (code === "Digit0" ? "reset" : undefined);
}

export class Zoom {
  readonly #preferences: Preferences;
  readonly #pages = new Set<WebContents>();
  readonly #onChange: () => void;

  constructor(preferences: Preferences, onChange: () => void) {
    this.#preferences = preferences;
    this.#onChange = onChange;
  }

  /** Cancelling the key keeps it from the page and from the menu, so it acts once. */
  follow(contents: WebContents): void {
    this.#pages.add(contents);
    contents.once("destroyed", () => this.#pages.delete(contents));
    contents.on("did-navigate", () => contents.setZoomFactor(this.#preferences.values.zoom));
    contents.on("before-input-event", (event, input) => {
      const step = stepOf(input);
      if (step === undefined) return;
      event.preventDefault();
      this.#take(step);
    });
  }

  items(): MenuItemConstructorOptions[] {
    const item = (step: ZoomStep, label: string, key: string): MenuItemConstructorOptions => ({
      id: `zoom.${step}`,
      label,
      accelerator: `CmdOrCtrl+${key}`,
      enabled: this.#after(step) !== this.#preferences.values.zoom,
      click: () => this.#take(step),
    });
    return [item("in", "Zoom in", "Plus"), item("out", "Zoom out", "-"), item("reset", "Actual size", "0")];
  }

  #after(step: ZoomStep): number {
    const { zoom } = this.#preferences.values;
    if (step === "reset") return 1;
    return (step === "in" ? factors.find((f) => f > zoom) : factors.findLast((f) => f < zoom)) ?? zoom;
  }

  #take(step: ZoomStep): void {
    const zoom = this.#after(step);
    this.#preferences.set({ zoom });
    for (const contents of this.#pages) contents.setZoomFactor(zoom);
    this.#onChange();
  }
}
