let lastInput: "pointer" | "keyboard" = "pointer";

export const usedPointer = () => lastInput === "pointer";

/**
 * Takes the focus from a button after a click with the pointer. So Space and Enter control the window again, and not
 * the last button. For keyboard users, the focus stays where it is.
 * It also stays in a list that the arrow keys go through.
 */
export function releaseFocusAfterClicks(): void {
  document.addEventListener("pointerdown", () => void (lastInput = "pointer"), { capture: true });
  document.addEventListener("keydown", () => void (lastInput = "keyboard"), { capture: true });
  document.addEventListener("click", ({ detail }) => {
    const { activeElement } = document;
    if (detail === 0 || !(activeElement instanceof HTMLButtonElement)) return;
    if (activeElement.closest("dialog, [data-keeps-focus]") === null) activeElement.blur();
  });
}

/** After a click in the menu, the button that opened it does not get the focus back; see pointer-focus.ts. */
export function keepFocus(event: Event): void {
  if (usedPointer()) event.preventDefault();
}
