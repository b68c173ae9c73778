/** What must hold on every screen. Each rule has a test in which it fails, in ./rules.browser.test.ts. */
import type { Page } from "playwright-core";
import { misfitsOfAnyContent } from "../shell/misfits.ts";
import type { Control } from "./controls.ts";

export type Rule = "error" | "text" | "layout" | "dialog" | "progress" | "consent" | "outline" | "clock";

export interface Finding {
  readonly rule: Rule;
  readonly what: string;
}

export const findingsOf = (rule: Rule, whats: readonly string[]): Finding[] =>
  whats.map((what) => ({ rule, what }));

/** Runs in the page. Code, editors and raw records may show anything. */
function findBadText(): string[] {
  const patterns = {
    "a missing value": /\b(undefined|NaN|Infinity)\b|\[object \w+\]/,
    "an empty name": /\w ,( |$)|\b(at|of|to|from) [.:]( |$)/,
    "an internal identifier": /\w\._[0-9a-z]{5,7}\b/,
  };
  const blocks = new Map<Element, string>();
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
    let block = text.parentElement!;
    if (!block.checkVisibility() || block.closest("textarea, title, style, script, .cm-editor") !== null)
      continue;
    const isRaw = block.closest("code, pre") !== null;
    while (block.parentElement !== null && getComputedStyle(block).display === "inline")
      block = block.parentElement;
    blocks.set(block, (blocks.get(block) ?? "") + (isRaw ? "code" : text.textContent));
  }
  return [...blocks].flatMap(([block, words]) =>
    Object.entries(patterns).flatMap(([kind, pattern]) => {
      // An icon or a field between two texts is not a gap.
      if (kind === "an empty name" && block.querySelector("svg, input, select, button, kbd") !== null)
        return [];
      const at = words.search(pattern);
      return at < 0 ? [] : `${kind} in “${words.slice(Math.max(0, at - 40), at + 40).trim()}”`;
    }),
  );
}

/** Runs in the page. A column that has no room for its words prints them a letter or two to a line. */
function findSqueezedText(): string[] {
  const found: string[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let text = walker.nextNode(); text !== null; text = walker.nextNode()) {
    const words = text.textContent!.trim();
    if (words.length < 5 || /\n/.test(words) || !text.parentElement!.checkVisibility()) continue;
    range.selectNodeContents(text);
    const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top))).size;
    if (lines >= 4 && words.length < 3 * lines) found.push(`“${words.slice(0, 60)}” has ${lines} lines`);
  }
  return found;
}

/** Runs in the page. */
function findHiddenMainButton(): string[] {
  const dialog = [...document.querySelectorAll("dialog[open]")].at(-1);
  const main =
    dialog?.querySelector("[type=submit]:not([hidden])") ??
    dialog?.querySelector("footer > button:last-child");
  if (!main || document.querySelector("[role=menu]") !== null) return [];
  const { left, right, top, bottom } = main.getBoundingClientRect();
  const isSeen = [top + 3, bottom - 3].every((y) => {
    const hit = document.elementsFromPoint((left + right) / 2, y);
    // A disabled button may let the pointer through.
    return hit.includes(main) || (main.matches(":disabled") && hit.includes(main.parentElement!));
  });
  return isSeen ? [] : [`the main button “${main.textContent}” is not visible`];
}

/** Runs in the page. A placeholder that takes the room of a panel must say that something is coming. */
function findBlankPanels(): string[] {
  const root = [...document.querySelectorAll("dialog:modal")].at(-1);
  const isBlank = (element: Element) => {
    const { width, height } = element.getBoundingClientRect();
    const { position, backgroundImage } = getComputedStyle(element);
    const isPlain = position === "static" && backgroundImage === "none";
    return (
      element.matches("[data-idle=false]") ||
      (root?.contains(element) && isPlain && width > 200 && height > 150)
    );
  };
  return [...document.querySelectorAll("div:empty")]
    .filter((element) => element.checkVisibility() && isBlank(element))
    .map(
      () => `${root?.querySelector("h2")?.textContent ?? "the window"} has a blank panel, and no progress`,
    );
}

export async function judgeScreen(page: Page, controls: readonly Control[]): Promise<Finding[]> {
  const unnamed = controls.filter(({ name }) => name === "");
  const [badText, misfits, squeezedText, hiddenMainButton, blankPanels] = await Promise.all([
    page.evaluate(findBadText),
    misfitsOfAnyContent(page),
    page.evaluate(findSqueezedText),
    page.evaluate(findHiddenMainButton),
    page.evaluate(findBlankPanels),
  ]);
  return [
    ...findingsOf("text", badText),
    ...findingsOf(
      "text",
      unnamed.map(({ role, path }) => `a ${role} without a name in ${path.at(-1) ?? "the window"}`),
    ),
    ...findingsOf("layout", misfits),
    ...findingsOf("layout", squeezedText),
    ...findingsOf("dialog", hiddenMainButton),
    ...findingsOf("progress", blankPanels),
  ];
}

/** Notes since when each progress bar has stood still. */
export class ProgressWatch {
  readonly #limitMs: number;
  #since = new Map<string, number>();

  constructor(limitMs: number) {
    this.#limitMs = limitMs;
  }

  /** True while a bar is shown that does not say how far it is. */
  get isWaiting(): boolean {
    return this.#since.keys().some((name) => name.endsWith(" -1"));
  }

  async judge(page: Page): Promise<Finding[]> {
    const bars = await page.evaluate(() =>
      [...document.querySelectorAll("progress")]
        .filter((bar) => bar.checkVisibility() && bar.position < 1)
        .map((bar) => `“${bar.ariaLabel ?? bar.parentElement!.textContent}” ${bar.position}`),
    );
    const now = Date.now();
    this.#since = new Map(bars.map((name) => [name, this.#since.get(name) ?? now]));
    const stuck = bars.filter((name) => now - this.#since.get(name)! > this.#limitMs);
    return findingsOf(
      "progress",
      stuck.map((name) => `${name.replace(/ \S+$/, "")} does not finish`),
    );
  }
}
