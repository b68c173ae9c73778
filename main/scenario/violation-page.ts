/** The page of a violation, or of an invalid history that was expected. It opens at the proof. */
import { pageEventsMax } from "../../shared/formats/html-page/blocks.ts";
import { noAnnotations, noteLengthMax } from "../../shared/contract/annotations.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import type { ExpectationResult, RunVerdict } from "../../shared/scenario/run.types.ts";
import { proofIn } from "../../shared/scenario/verdict-events.ts";
import type { RecordedEvent } from "../../shared/trace/event.ts";
import { excerptOf } from "../../shared/trace/excerpt.ts";
import { withNewIds } from "../../shared/explain/stored.ts";
import { isProof } from "../../shared/trace/proof.ts";
import { pageOf } from "../transfer/page-file.ts";

type Recording = Required<Pick<WholeSession, "meta" | "source">> & { events: readonly RecordedEvent[] };
type Violated = Pick<ExpectationResult, "words" | "found" | "proof">;

/** Programs and real servers send so many messages that the page of a long run has only the part around its proof. */
function shortened(whole: Recording, violated: readonly Violated[]): [Recording, readonly Violated[]] {
  const part = excerptOf(
    whole.events,
    violated.flatMap(({ proof }) => proof),
  );
  if (part === whole.events) return [whole, violated];
  const ids = new Map(part.map(({ id }, index) => [id, index + 1]));
  const [kept, all] = [part, whole.events].map(({ length }) => length.toLocaleString("en"));
  const note = `This page has only a part of the run: ${kept} of its ${all} events, around the proof. session.lightcone has them all.`;
  const events = part.map((event, index) => ({ ...withNewIds(event, ids), id: index + 1 }));
  return [
    { meta: { ...whole.meta, note }, events, source: null },
    violated.map((result) => ({ ...result, proof: result.proof.flatMap((id) => ids.get(id) ?? []) })),
  ];
}

/** Returns null when there is nothing to show, or when the run is too long for a page and `mayShorten` is false. */
export function violationPage(
  whole: Recording,
  verdict: RunVerdict,
  rendererDir: string,
  mayShorten = false,
): string | null {
  const all = verdict.results.filter((result) => result.verdict === "violated" || proofIn(result) !== null);
  if (all.length === 0) return null;
  const [{ meta, events, source }, violated] = mayShorten ? shortened(whole, all) : [whole, all];
  if (events.length > pageEventsMax) return null;
  // The picture names a broken property or a program's failure itself, and the page opens there.
  if (events.some((event) => event.name === "property-broken" || isProof(event))) {
    // With the source of a lesson that holds, it would open at the lesson's question.
    const recording = {
      meta,
      events,
      annotations: noAnnotations,
      source: source?.holds === true ? null : source,
    };
    return [...pageOf(recording, {}, rendererDir)].join("");
  }
  const notes = violated.map(({ words, found, proof }, index) => {
    const event = events.findLast(({ id }) => proof.includes(id));
    const text = `Violated: ${words}. ${found}`.slice(0, noteLengthMax);
    return { id: `violation-${index + 1}`, at: (event ?? events.at(-1)!).at, event: event?.id, text };
  });
  const recording = {
    meta: { ...meta, note: [notes[0]!.text, meta.note ?? []].flat().join(" ") },
    events,
    annotations: { ...noAnnotations, notes },
    source,
  };
  return [
    ...pageOf(recording, { event: notes[0]!.event, marked: [...violated[0]!.proof] }, rendererDir),
  ].join("");
}
