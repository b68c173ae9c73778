/** The page of a violation, or of an invalid history that was expected: the timeline, which opens at the proof. */
import { noAnnotations } from "../../shared/contract/annotations.ts";
import { storedExplanation, withNewIds } from "../../shared/explain/stored.ts";
import { pageEventsMax } from "../../shared/formats/html-page/blocks.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import type { RunVerdict } from "../../shared/scenario/run.types.ts";
import { proofIn } from "../../shared/scenario/verdict-events.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { withDiagramClocks } from "../../shared/trace/diagram/stamps.ts";
import { excerptOf } from "../../shared/trace/excerpt.ts";
import { redactionOf } from "../sessions/redacted.ts";
import { pageOf } from "../transfer/page-file.ts";

type Recording = Required<Pick<WholeSession, "meta" | "source">> & { events: readonly RecordedEvent[] };

/** Programs and real servers send so many messages that the page of a long run has only the part around its proof. */
function shortened(whole: Recording, proof: readonly number[]): Recording {
  const listed = whole.events
    .flatMap((event) => storedExplanation(event)?.list?.steps ?? [])
    .flatMap(({ fold, events }) => (fold === undefined ? events.slice(0, 1) : []));
  const part = excerptOf(whole.events, [...proof, ...listed]);
  if (part === whole.events) return whole;
  const ids = new Map(part.map(({ id }, index) => [id, index + 1]));
  const [kept, all] = [part, whole.events].map(({ length }) => length.toLocaleString("en"));
  const note = `This page has only a part of the run: ${kept} of its ${all} events, around the proof. session.lightcone has them all.`;
  const events = withDiagramClocks(part, [whole.events]).map((event, index) => ({
    ...withNewIds(event, ids),
    id: index + 1,
  }));
  return { meta: { ...whole.meta, note }, events, source: null };
}

/** Returns null when there is nothing to show, or when the run is too long for a page and `mayShorten` is false. */
export function violationPage(
  whole: Recording,
  verdict: RunVerdict,
  rendererDir: string,
  mayShorten = false,
  redaction = redactionOf(whole.events, whole.source),
): string | null {
  const failed = verdict.results.filter(
    (result) => result.verdict === "violated" || proofIn(result) !== null,
  );
  if (failed.length === 0) return null;
  const proof = failed.flatMap((result) => result.proof);
  const { meta, events, source } = mayShorten ? shortened(whole, proof) : whole;
  if (events.length > pageEventsMax) return null;
  // With the source of a lesson that holds, it would open at the lesson's question.
  const recording = {
    meta: { ...meta, name: redaction.text(meta.name) },
    events: events.map((event) => redaction.event(event)),
    annotations: noAnnotations,
    source: source?.holds === true ? null : redaction.source(source),
  };
  return [...pageOf(recording, {}, rendererDir)].join("");
}
