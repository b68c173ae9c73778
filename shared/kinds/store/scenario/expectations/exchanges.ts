/** Expectations about anti-entropy: which nodes compared their data, and how much was sent. */
import { text } from "../../../../trace/detail.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { plural } from "../../../../text/phrases.ts";
import { rangeOf, verdictOn } from "../../../../scenario/expectations/ranges.ts";
import { result } from "../../../../scenario/expectations/subject.ts";
import type { Judge } from "./subject.ts";

const numberIn = (event: RecordedEvent, name: string) => {
  const value = event.detail?.[name];
  return typeof value === "number" ? value : 0;
};

export const judgeExchange: Judge<"exchange"> = (
  { node, with: peer, nth, outcome, keys, hashes },
  subject,
) => {
  const keyRange = rangeOf(keys ?? {}, 0);
  const hashRange = rangeOf(hashes ?? {}, 0);
  const label = [
    `comparison ${nth} of ${node ?? "any node"}${peer === undefined ? "" : ` with ${peer}`}`,
    ...(outcome === undefined ? [] : [`ends ${outcome}`]),
    ...(keys === undefined ? [] : [`transfers ${keyRange.text} keys`]),
    ...(hashes === undefined ? [] : [`compares ${hashRange.text} hashes`]),
  ].join(", ");
  const endings = subject.inTime.filter(
    (event) =>
      event.name === "exchange-ended" &&
      (node === undefined || event.node === node) &&
      (peer === undefined || event.detail?.["peer"] === peer),
  );
  const event = endings[nth - 1];
  if (event === undefined) return result(label, "violated", `There were ${endings.length}.`);
  const transferred = event.detail?.["keys"];
  const count = Array.isArray(transferred) ? transferred.length : 0;
  const compared = numberIn(event, "hashes");
  const bytes = `${numberIn(event, "bytes")} bytes of ${numberIn(event, "everything")}`;
  const ended = text(event.detail?.["outcome"]) ?? "without a word";
  const found = `It ended ${ended}, with ${plural(count, "key")} transferred, ${plural(compared, "hash", "hashes")} compared and ${bytes} sent.`;
  const isOutcome = outcome === undefined || event.detail?.["outcome"] === outcome;
  const isMet =
    isOutcome && verdictOn(keyRange, count) === "holds" && verdictOn(hashRange, compared) === "holds";
  return result(label, isMet ? "holds" : "violated", found, [event]);
};
