/** Turns an account into a proof: it keeps the sentences that the checker of claims confirms, and their marks. */
import { withoutAbsent } from "../../fields.ts";
import { messageOf } from "../../text/phrases.ts";
import { ClaimChecker } from "../claims/checker.ts";
import { eventsOf } from "../claims/claim.ts";
import { type Claimed, sift } from "../claims/sentence.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { timeOrder } from "../../trace/event-log.ts";
import type { Proof, ProofStep } from "../../trace/proof.ts";
import { type Account, type Mark, type Passage, told } from "./told.ts";
import { shortened } from "./words.ts";

type Sentence = Claimed & { readonly marks: readonly Mark[] };

function sentencesIn(passage: Passage): Sentence[] {
  const sentences: Sentence[] = [];
  for (const each of passage) {
    const { text, claims, marks } = told`${each}`;
    sentences.push({ text, claims, marks, needs: sentences.slice(-1) });
  }
  return sentences;
}

function stepsOf(marks: readonly Mark[]): ProofStep[] {
  const ofEvents = Map.groupBy(marks, ({ event }) => event);
  const events = [...ofEvents.keys()].filter((event) => event !== undefined).sort(timeOrder);
  return events.flatMap((event) => {
    const own = ofEvents.get(event)!;
    const { step } = own.findLast(({ isBetter }) => isBetter) ?? own.find((mark) => mark.step) ?? {};
    if (step === undefined) return [];
    const note = own.find((mark) => mark.note !== undefined)?.note;
    const more = withoutAbsent({ holds: step.holds, note: note && shortened(note) });
    return { event: event.id, role: step.role, label: step.label, ...more };
  });
}

function checked(events: readonly RecordedEvent[], summary: string, account: Account): Proof {
  const own = told`${account.headline}.`;
  const all = [own, ...account.passages.flatMap(sentencesIn)];
  const { kept, refuted } = sift<Sentence>(new ClaimChecker(events), all);
  // The passages speak of the headline's value as "it", and the judge may name another one.
  const stands = kept[0] === own;
  const [headline, rest] = stands ? [own, kept.slice(1)] : [told`${summary}`, []];
  const sentences = [headline, ...rest].map(({ text, claims }) => ({ text, events: eventsOf(claims) }));
  return {
    headline: headline.text.replace(/\.$/, ""),
    text: sentences.map(({ text }) => text).join(" "),
    sentences,
    value: stands ? account.value : null,
    steps: stepsOf([...rest, headline].flatMap(({ marks }) => marks)),
    nodes: stands ? [...new Set(account.nodes)] : [],
    claims: { tested: all.flatMap(({ claims }) => claims).length, failed: refuted.map(({ why }) => why) },
  };
}

/**
 * `summary`: the judge's own words, which stand in for a headline that fails. Never throws: a mistake in the reading of
 * a stranger's messages must not cost the run its verdict and its folder.
 */
export function checkedProof(
  events: readonly RecordedEvent[],
  summary: string,
  explain: () => Account,
): Proof {
  try {
    return checked(events, summary, explain());
  } catch (error) {
    const text = `${summary} Lightcone could not explain this, because of a bug of its own: ${messageOf(error)}`;
    return { headline: summary.replace(/\.$/, ""), text, value: null, steps: [], nodes: [] };
  }
}
