/** Sends typing to the main field of the request form, whichever other control was used last. */
import { listenOn } from "../base/listen.ts";
import { usedPointer } from "../base/pointer-focus.ts";

/** A list takes letters too: they choose an option. */
const takesText = (target: EventTarget | null): boolean =>
  target instanceof Element && target.matches("input:not([type=radio], [type=checkbox]), select, option");

/** Space presses the control that has the focus. */
const isCharacter = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  /^\S$/u.test(key) && !ctrlKey && !metaKey;

export function focusField(form: HTMLFormElement): void {
  const field = form.querySelector<HTMLInputElement>("[data-focus]");
  field?.focus({ preventScroll: true });
  field?.select();
}

/**
 * A ref for the form. The pointer returns the focus at once, so that Enter sends the form. The keyboard leaves it on the
 * control until a character is typed, so that Tab and the arrow keys work as usual.
 */
export function keepTyping(form: HTMLFormElement): () => void {
  const ending = new AbortController();
  const on = listenOn(form.closest("dialog") ?? form, ending.signal);
  on("click", ({ target }) => {
    const isSelectingText = getSelection()?.isCollapsed === false;
    if (usedPointer() && !takesText(target) && !isSelectingText) focusField(form);
  });
  on("change", ({ target }) => {
    if (usedPointer() && target instanceof HTMLSelectElement) focusField(form);
  });
  on("keydown", (stroke) => {
    if (isCharacter(stroke) && !takesText(stroke.target)) focusField(form);
  });
  return () => ending.abort();
}
