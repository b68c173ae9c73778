/** Whether an element is laid out and visible. Safari has `checkVisibility` only from 17.4. */
export function isShown(element: Element): boolean {
  const isLaidOut = element.checkVisibility?.() ?? element.getClientRects().length > 0;
  return isLaidOut && getComputedStyle(element).visibility === "visible";
}
