/** A keyboard shortcut as text: "W", "Ctrl+Shift+P", "[", "Space", "F11". */
export type KeyText = string;

type Stroke = Pick<KeyboardEvent, "key" | "ctrlKey" | "metaKey" | "shiftKey" | "altKey">;

const written: Record<string, string> = { Space: " " };

/** Whether a key stroke matches a shortcut. On a Mac, the command key is used instead of Ctrl. */
export function matchesKey(stroke: Stroke, text: KeyText, isMac: boolean): boolean {
  const parts = text.split("+");
  const key = parts.pop()!;
  const wanted = written[key] ?? key;
  if (stroke.key.toLowerCase() !== wanted.toLowerCase()) return false;
  const command = isMac ? stroke.metaKey : stroke.ctrlKey;
  const stray = isMac ? stroke.ctrlKey : stroke.metaKey;
  if (stray || stroke.altKey || command !== parts.includes("Ctrl")) return false;
  // Characters such as ? need the shift key on some keyboards and not on others, so only the character counts.
  const isLetter = /^[a-z]$/i.test(wanted) || wanted.length > 1;
  return !isLetter || stroke.shiftKey === parts.includes("Shift");
}

/** What the keys at these places type on a US keyboard, without and with Shift. */
const signsByPlace: Record<string, string> = {
  BracketLeft: "[{",
  BracketRight: "]}",
  Comma: ",<",
  Period: ".>",
  Slash: "/?",
};
const otherScript = /^(?!\p{sc=Latin})[\p{L}\p{M}]+$/u;

/**
 * The keys that a stroke may stand for. What it types comes first, so that each command stays reachable by its letter.
 * Then comes what a US keyboard has at its place: for letters of other scripts, and for WASD and the digits.
 */
export function keysOf({
  key,
  code,
  ctrlKey,
  metaKey,
  shiftKey,
}: Stroke & { readonly code: string }): readonly string[] {
  const isPlaced = /^(Key[WASD]|Digit\d)$/.test(code) && !ctrlKey && !metaKey && !shiftKey;
  if (!isPlaced && !otherScript.test(key)) return [key];
  const there = /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase() ?? signsByPlace[code]?.[Number(shiftKey)];
  return there === undefined || there === key ? [key] : [key, there];
}

/** The names of a shortcut's keys as they are printed on the keyboard. */
export function keyCaps(text: KeyText, isMac: boolean): readonly string[] {
  const caps: Record<string, string> = isMac ? { ...named, Ctrl: "⌘", Shift: "⇧" } : named;
  return text.split("+").map((part) => caps[part] ?? part);
}

const named: Record<string, string> = {
  ArrowLeft: "←",
  ArrowRight: "→",
  ArrowUp: "↑",
  ArrowDown: "↓",
  PageDown: "Page Down",
  PageUp: "Page Up",
};

const fields = "input, textarea, select, [contenteditable=true]";
const menus = "[role=menu], [role=listbox], dialog";
const pressables = "button, a[href], summary, [role=button], [role=tab], [role=switch], [role=separator]";

/** The part of the window that handles a key stroke: text input, an open menu or dialog, or a focused button. */
export function strokeOwner(target: EventTarget | null): "text" | "overlay" | "button" | "window" {
  if (!(target instanceof Element)) return "window";
  if (target.closest(fields) !== null) return "text";
  if (target.closest(menus) !== null) return "overlay";
  return target.closest(pressables) === null ? "window" : "button";
}

/** Whether a command may handle the key stroke instead. */
export function mayFire(owner: ReturnType<typeof strokeOwner>, key: string, everywhere: boolean): boolean {
  if (owner === "window") return true;
  if (owner === "button") return key !== " " && key !== "Enter";
  return everywhere;
}

export const isMac = typeof navigator !== "undefined" && /mac/i.test(navigator.platform);
