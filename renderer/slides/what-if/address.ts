/** What-ifs in the address of the site or of an exported page. */
import { messageIn, type WhatIf, whatIfSchema } from "../../../shared/scenario/schema/what-if.ts";
import { showToast } from "../../base/toasts.ts";
import { whatIfsMax } from "./trying.ts";

const last = "end";

function partsOf(whatIf: WhatIf): (string | number)[] {
  if ("crash" in whatIf) return ["crash", whatIf.crash.node, whatIf.crash.at];
  const { message, from, to, nth } = messageIn(whatIf)!;
  return "drop" in whatIf
    ? ["drop", message, from, to, nth]
    : ["delay", message, from, to, nth, whatIf.delay.by];
}

const whatIfsText = (whatIfs: readonly WhatIf[]): string =>
  [...whatIfs.map((whatIf) => partsOf(whatIf).map(encodeURIComponent).join(":")), last].join(",");

/** The end of an address. Empty without what-ifs. */
export const whatIfsField = (whatIfs: readonly WhatIf[]): string =>
  whatIfs.length === 0 ? "" : `&whatif=${whatIfsText(whatIfs)}`;

function whatIfIn(text: string): WhatIf | undefined {
  const [name = "", ...parts] = text.split(":");
  const [message, from, to, nth, by] = parts;
  const value =
    name === "crash"
      ? { node: parts[0], at: parts[1] }
      : { message, from, to, nth: Number(nth), ...(by !== undefined && { by }) };
  return whatIfSchema.safeParse({ [name]: value }).data;
}

/**
 * What-ifs inside a link: `drop:VOTE:B:A:1,crash:A:1200.5,end`. Without its last word, a link was cut short.
 * Null when the text is damaged.
 */
export function whatIfsIn(fields: URLSearchParams): WhatIf[] | null {
  const items = (fields.get("whatif") ?? last).split(",");
  if (items.pop() !== last || items.length > whatIfsMax) return null;
  const whatIfs = items.flatMap((item) => whatIfIn(item) ?? []);
  return whatIfs.length === items.length ? whatIfs : null;
}

export function reportDamagedWhatIfs(): void {
  showToast({
    level: "error",
    text: "The “What if?” of this link was cut short or changed, so only its lesson is shown. Ask for the whole link.",
  });
}
