/** Describes the lab's acts on the network, for the timeline, the inspector and recordings. */
import { ordinal } from "../text/phrases.ts";
import { formatDuration } from "../text/settings/phrases.ts";
import { bytesText } from "../text/size.ts";
import { duration } from "../text/time.ts";
import { isRecord, number } from "../events/detail.ts";
import type { Detail } from "../events/event.ts";
import type { DetailOf } from "../events/typed.ts";
import { listed } from "../text/listed.ts";

export function partitionSentence({ groups = [], cut = [], zone }: DetailOf<"partition">): string {
  if (zone !== undefined) return `The lab cut off zone ${zone}: ${listed(groups[0] ?? [])}.`;
  const sides = groups.map((group) => group.join(", ")).join(" | ");
  return `The lab partitioned the network: ${groups.length === 0 ? `${cut.length} links` : sides}.`;
}

export function linkSentence({ from = "a node", to = "another", settings = {} }: DetailOf<"link">): string {
  return linksSentence(`the link from ${from} to ${to}`, settings);
}

export function linksSentence(link: string, settings: Detail = {}): string {
  const faults = describeLink(settings);
  return `The lab ${faults === "" ? `healed ${link}` : `changed ${link}: ${faults}`}.`;
}

/** The faults among the settings of a link: "cut, loss 5 %". */
export function describeLink(settings: Detail): string {
  const { blocked, clogged, latency } = settings;
  const amount = (name: string) => number(settings[name]) ?? 0;
  const share = (name: string) =>
    amount(name) > 0 && `${name} ${Number((100 * amount(name)).toPrecision(3))} %`;
  const delays = isRecord(latency) ? Object.values(latency).filter((ms) => typeof ms === "number") : [];
  const faults = [
    blocked === true && "cut",
    clogged === true && "clogged",
    delays.length > 0 && `delay ${delays.map(duration).join(" to ")}`,
    ...["loss", "duplicate", "reorder"].map(share),
    amount("bandwidth") > 0 && `limit ${bytesText(amount("bandwidth"))}/s`,
  ];
  return faults.filter(Boolean).join(", ");
}

/** Each word with its value, where there is one: " from A to B". */
export const termsOf = (terms: Record<string, string | undefined>): string[] =>
  Object.entries(terms).flatMap(([word, value]) => (value === undefined ? [] : ` ${word} ${value}`));

/** A message rule, from a scenario or from its event. */
type Rule = { readonly [Name in keyof DetailOf<"rule">]?: DetailOf<"rule">[Name] | undefined };

/** "drop every REPLICATE to B". */
export function describeRule(rule: Rule): string {
  const { do: what = "change", message, from, to, key, nth, times, by = 0 } = rule;
  const which =
    nth === undefined ? (times === undefined ? "every" : `the first ${times}`) : `message ${nth} of`;
  const words = [what, which, message ?? "message"];
  if (nth !== undefined && times !== undefined) words.push(`(${times} of them)`);
  const terms = termsOf({ for: key, from, to, by: what === "delay" ? formatDuration(by) : undefined });
  return words.join(" ") + terms.join("");
}

export function ruleSentence({
  do: what = "change",
  message,
  key,
  from,
  to,
  by,
  nth,
  times,
}: DetailOf<"rule">): string {
  const terms = termsOf({ "for key": key, from, to, by: by === undefined ? by : duration(by) });
  return `The lab set a rule: ${what} ${whichOf(message, nth, times)}${terms.join("")}.`;
}

/** "the 2nd ASK", "the 1st to 3rd message"; all of them when the rule does not count. */
function whichOf(message: string | undefined, nth: number | undefined, times: number | undefined): string {
  if (nth === undefined && times === undefined) return message ?? "messages";
  const first = nth ?? 1;
  const numbers = [...new Set([first, first + (times ?? 1) - 1])].map(ordinal);
  return `the ${numbers.join(" to ")} ${message ?? "message"}`;
}
