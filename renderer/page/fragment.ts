/** The fragment of a page's address, such as `#slide=3` or `#event=120&at=12.5`. Its times are seconds since the first event. */
import type { PageView } from "../../shared/contract/transfer.ts";

const times = ["at", "from", "to"] as const;
const texts = ["node", "key", "search"] as const;

export function fragmentOf(view: PageView): string {
  const fields = new URLSearchParams();
  if (view.event !== undefined) fields.set("event", String(view.event));
  for (const name of texts) if (view[name]) fields.set(name, view[name]);
  // Rounded up, so that the event at the cursor has happened.
  for (const name of times)
    if (view[name] !== undefined) fields.set(name, String(Math.ceil(view[name] * 1e3) / 1e6));
  return `#${fields}`;
}

/** Ignores what it cannot read. Returns null when nothing is left. */
export function viewIn(fragment: string): PageView | null {
  const fields = new URLSearchParams(fragment.slice(1));
  const view: PageView = {};
  for (const name of texts) if (fields.has(name)) view[name] = fields.get(name)!;
  for (const name of ["event", ...times] as const) {
    const value = Number(fields.get(name)?.replace(/s$/, "") || Number.NaN);
    if (Number.isFinite(value)) view[name] = name === "event" ? value : value * 1e3;
  }
  return Object.keys(view).length === 0 ? null : view;
}

/** An address counts slides from 1, and the player from 0. */
export const slideFragment = (slide: number): string => `#slide=${slide + 1}`;

export function slideIn(fragment: string): number | null {
  const number = Number(new URLSearchParams(fragment.slice(1)).get("slide"));
  return Number.isInteger(number) && number > 0 ? number - 1 : null;
}
