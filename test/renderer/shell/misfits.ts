/** What of a page is cut off, out of reach, or lies on other words. */
import type { Page } from "playwright-core";

/** Sentences about what does not fit, none when all does. */
export const misfits = (page: Page): Promise<string[]> => page.evaluate(findMisfits, false);

/**
 * The same for content of any length and type of any size. A field may scroll while it is edited, and otherwise end in
 * an ellipsis. A diagram may scroll along its time axis. The empty room above and below a line of text does not count.
 */
export const misfitsOfAnyContent = (page: Page): Promise<string[]> => page.evaluate(findMisfits, true);

/** Runs in the page, so it is one function with all its parts inside. */
// oxlint-disable unicorn/consistent-function-scoping
function findMisfits(isAnyContent: boolean): string[] {
  interface Box {
    readonly left: number;
    readonly top: number;
    readonly right: number;
    readonly bottom: number;
  }
  /** Rounding, and the parts of letters that reach over their line. */
  const slack = 2;
  const controls = "button, select, input, textarea, summary, [role=tab], [role=menuitem]";
  const found = new Set<string>();
  const page = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  const wordsOf = (element: Element) =>
    (element.getAttribute("aria-label") ?? element.textContent).trim().replaceAll(/\s+/g, " ").slice(0, 60) ||
    `${element.tagName.toLowerCase()} without words`;
  const intersect = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const isEmpty = (box: Box) => box.right - box.left <= slack || box.bottom - box.top <= slack;

  /** An element that hides what reaches beyond it. */
  interface Clip {
    readonly edge: DOMRect;
    readonly isScrolled: boolean;
    readonly wraps: boolean;
    readonly hasEllipsis: boolean;
    readonly isFolded: boolean;
  }
  const clips = new Map<Element, readonly Clip[]>();

  /** Innermost first. Most texts have the same ancestors, so each is read once. */
  function clipsAround(element: Element | null): readonly Clip[] {
    if (element === null) return [];
    const known = clips.get(element);
    if (known !== undefined) return known;
    const style = getComputedStyle(element);
    let all = style.position === "fixed" ? [] : clipsAround(element.parentElement);
    if (style.overflowX !== "visible" || style.overflowY !== "visible") {
      const own = {
        edge: element.getBoundingClientRect(),
        isScrolled: /auto|scroll/.test(`${style.overflowX} ${style.overflowY}`),
        wraps: style.flexWrap === "wrap",
        hasEllipsis: style.textOverflow === "ellipsis",
        isFolded:
          style.webkitLineClamp !== "none" && element.closest("details:not([open]) > summary") !== null,
      };
      all = [own, ...all];
    }
    clips.set(element, all);
    return all;
  }

  /** What is seen of a box inside an element; what a person can scroll to is not cut off. Null: nothing of it is seen. */
  function seenOf(inside: Element | null, whole: Box, name: string): Box | null {
    let seen = whole;
    for (const { edge, isScrolled, wraps, hasEllipsis, isFolded } of clipsAround(inside)) {
      // Text for screen readers is kept in a box of one pixel.
      if (edge.width <= 1 && edge.height <= 1) return null;
      const left = intersect(seen, edge);
      // A line that wraps shows whole words only: what has no room is in a row below it.
      const isNextRow = wraps && isEmpty(left);
      const isCut =
        seen.left < edge.left - slack ||
        seen.right > edge.right + slack ||
        seen.top < edge.top - slack ||
        seen.bottom > edge.bottom + slack;
      const isShortened = hasEllipsis && seen.bottom <= edge.bottom + slack;
      if (isCut && !isScrolled && !isNextRow && !isShortened && !isFolded) found.add(`${name} is cut off`);
      if (isEmpty(left)) return null;
      seen = left;
    }
    if (seen.right > page.right + slack || seen.bottom > page.bottom + slack || seen.left < -slack)
      found.add(`${name} reaches out of the window`);
    seen = intersect(seen, page);
    return isEmpty(seen) ? null : seen;
  }

  function isShown(element: Element): boolean {
    const { width, height } = element.getBoundingClientRect();
    return element.checkVisibility({ visibilityProperty: true }) && width > 1 && height > 1;
  }

  // While a dialog is open, the rest is not to be read.
  const root = document.querySelector("dialog[open]") ?? document.body;
  for (const control of root.querySelectorAll<HTMLElement>(controls)) {
    if (!isShown(control)) continue;
    seenOf(control.parentElement, control.getBoundingClientRect(), wordsOf(control));
    const mayScroll =
      isAnyContent &&
      (control === document.activeElement || getComputedStyle(control).textOverflow === "ellipsis");
    if (
      control instanceof HTMLInputElement &&
      !mayScroll &&
      control.scrollWidth > control.clientWidth + slack
    )
      found.add(`“${control.value}” is cut off in ${wordsOf(control)}`);
    if (control instanceof HTMLSelectElement && !mayScroll) {
      const style = getComputedStyle(control);
      const pen = document.createElement("canvas").getContext("2d")!;
      pen.font = style.font;
      const chosen = control.selectedOptions[0]?.text ?? "";
      const arrow = 18;
      const room =
        control.clientWidth - Number.parseFloat(style.paddingLeft) - Number.parseFloat(style.paddingRight);
      if (pen.measureText(chosen).width + arrow > room + slack)
        found.add(`“${chosen}” is cut off in the choice ${wordsOf(control)}`);
    }
  }

  for (const element of root.querySelectorAll<HTMLElement>("*")) {
    if (!/auto|scroll/.test(getComputedStyle(element).overflowX)) continue;
    const mayScroll = element.matches(":has(> table), [data-scrolls-sideways]");
    if (isAnyContent && element.querySelector(":scope > svg text, :scope > div > svg text") !== null)
      continue;
    const isSideways = element.scrollWidth > element.clientWidth + slack && element.clientWidth > 0;
    if (isSideways && !mayScroll && isShown(element))
      found.add(`${wordsOf(element)} must be scrolled sideways`);
  }

  const texts: { readonly element: Element; readonly words: string; readonly box: Box }[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
    const element = text.parentElement!;
    const words = (text.textContent ?? "").trim().slice(0, 60);
    if (words === "" || element.closest("option, title, style, script") !== null || !isShown(element))
      continue;
    const range = document.createRange();
    range.selectNodeContents(text);
    for (const line of range.getClientRects()) {
      if (line.width <= 1) continue;
      const leading = isAnyContent ? line.height * 0.1 : 0;
      const { left, right, top, bottom } = line;
      const box = seenOf(
        element,
        { left, right, top: top + leading, bottom: bottom - leading },
        `“${words}”`,
      );
      if (box !== null) texts.push({ element, words, box });
    }
  }
  /** Layers lie on the page on purpose. */
  const layerOf = (element: Element) => {
    for (let at: Element | null = element; at !== null; at = at.parentElement) {
      const { position, zIndex } = getComputedStyle(at);
      if (position === "sticky" || position === "fixed" || (position === "absolute" && zIndex !== "auto"))
        return at;
    }
    return null;
  };
  texts.forEach((a, i) => {
    for (let j = i + 1; j < texts.length; j++) {
      const b = texts[j]!;
      const common = intersect(a.box, b.box);
      const isOver = common.right - common.left > slack && common.bottom - common.top > slack * 2;
      if (isOver && a.element !== b.element && layerOf(a.element) === layerOf(b.element))
        found.add(`“${a.words}” and “${b.words}” lie on each other`);
    }
  });
  return [...found];
}
