/** Expectations about anti-entropy: which nodes compared their data, and how much was sent. */
import { plural } from "../../../../text/phrases.ts";
import { rangeOf, verdictOn } from "../../../../scenario/expectations/ranges.ts";
import { result } from "../../../../scenario/expectations/subject.ts";
import type { Judge } from "./subject.ts";
import { detailOf } from "../../../../events/typed.ts";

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
      (peer === undefined || detailOf(event, "exchange-ended").peer === peer),
  );
  const event = endings[nth - 1];
  if (event === undefined) return result(label, "violated", `There were ${endings.length}.`);
  const detail = detailOf(event, "exchange-ended");
  const count = detail.keys?.length ?? 0;
  const compared = detail.hashes ?? 0;
  const bytes = `${detail.bytes ?? 0} bytes of ${detail.everything ?? 0}`;
  const ended = detail.outcome ?? "without a word";
  const found = `It ended ${ended}, with ${plural(count, "key")} transferred, ${plural(compared, "hash", "hashes")} compared and ${bytes} sent.`;
  const isOutcome = outcome === undefined || detail.outcome === outcome;
  const isMet =
    isOutcome && verdictOn(keyRange, count) === "holds" && verdictOn(hashRange, compared) === "holds";
  return result(label, isMet ? "holds" : "violated", found, [event]);
};
