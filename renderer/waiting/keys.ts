/** The keys of the list of waiting messages. They press its buttons, so they can do only what a click can. */
import type { WindowCommand } from "../base/commands.ts";
import type { KeyText } from "../base/keys.ts";
import type { Verb } from "../base/offers.ts";

/** Moves the focus along the messages and timers. */
export function focusChoice(by: number): void {
  const all = [...document.querySelectorAll<HTMLElement>("[data-choice]")].filter(
    (choice) => choice.closest("details")?.open !== false,
  );
  const at = all.findIndex((choice) => choice.closest("li")!.contains(document.activeElement));
  all.at(at < 0 ? Math.min(by, 0) : (at + by) % all.length)?.focus();
}

const buttonOf = (state: string, verb: Verb) =>
  document.querySelector<HTMLElement>(`[data-message]${state} [data-verb=${verb}]`);

/** Opens the fold that the message is in. */
export function focusMessage(label: string): void {
  const button = buttonOf(`[data-message="${label}"]`, "deliver");
  button?.closest("details")?.setAttribute("open", "");
  button?.focus();
}

/** Presses a button of the message that has the focus, or else of the one under the pointer. */
function pressBeside(verb: Verb): void {
  (buttonOf(":has(:focus-visible)", verb) ?? buttonOf(":hover", verb))?.click();
}

/** `more`: further keys, where letters do not name messages. */
export const listKeys = (more: Partial<Record<Verb, KeyText[]>> = {}): Omit<WindowCommand, "group">[] => [
  { id: "down", title: "Point at the next choice", keys: ["ArrowDown"], run: () => focusChoice(1) },
  { id: "up", title: "Point at the previous choice", keys: ["ArrowUp"], run: () => focusChoice(-1) },
  {
    id: "drop",
    title: "Drop the message that is pointed at",
    keys: [...(more.drop ?? []), "Delete", "Backspace"],
    harms: () => true,
    run: () => pressBeside("drop"),
  },
  {
    id: "copy",
    title: "Duplicate the message that is pointed at",
    keys: [...(more.duplicate ?? []), "="],
    run: () => pressBeside("duplicate"),
  },
];
