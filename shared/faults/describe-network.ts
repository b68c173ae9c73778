/** Describes the lab's acts on the network, for the timeline, the inspector and recordings. */
import { plural } from "../text/phrases.ts";
import { bytesText } from "../text/size.ts";
import { duration } from "../text/time.ts";
import { isRecord, number, text, texts } from "../trace/detail.ts";
import type { Detail } from "../trace/event.ts";

export function partitionSentence({ groups, cut }: Detail): string {
  const hasSides = Array.isArray(groups) && groups.length > 0;
  const sides = hasSides
    ? groups.map((group) => texts(group).join(", ")).join(" | ")
    : `${texts(cut).length} links`;
  return `The lab cut the network: ${sides}.`;
}

export function linkSentence({ from, to, settings }: Detail): string {
  const link = `the link from ${text(from) ?? "a node"} to ${text(to) ?? "another"}`;
  const faults = isRecord(settings) ? describeLink(settings) : "";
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

export function resetSentence({ from, to, connections }: Detail): string {
  const ends = Object.entries({ from, to }).flatMap(([word, node]) =>
    text(node) === null ? [] : ` ${word} ${text(node)}`,
  );
  const links = ends.length === 0 ? "all links" : `the link${ends.length === 1 ? "s" : ""}${ends.join("")}`;
  return `The lab reset ${plural(number(connections) ?? 0, "connection")} on ${links}.`;
}

export function ruleSentence(rule: Detail): string {
  const terms = Object.entries({ key: "for key", from: "from", to: "to" }).flatMap(([field, word]) =>
    text(rule[field]) === null ? [] : ` ${word} ${text(rule[field])}`,
  );
  const by = number(rule["by"]);
  return `The lab set a rule: ${text(rule["do"]) ?? "change"} ${text(rule["message"]) ?? "messages"}${terms.join("")}${by === null ? "" : ` by ${duration(by)}`}.`;
}
