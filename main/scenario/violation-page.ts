/** The page of a violation, or of an invalid history that was expected: the timeline, which opens at the proof. */
import { noAnnotations } from "../../shared/contract/annotations.ts";
import { explanationWithNewIds, storedExplanation, withNewIds } from "../../shared/explain/stored.ts";
import { pageEventsMax } from "../../shared/formats/html-page/blocks.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import type { Report } from "../../shared/report/types.ts";
import type { RunVerdict } from "../../shared/scenario/run.types.ts";
import { proofIn } from "../../shared/scenario/verdict-events.ts";
import type { RecordedEvent } from "../../shared/trace/event.ts";
import { excerptOf } from "../../shared/trace/excerpt.ts";
import { pageOf } from "../transfer/page-file.ts";

type Recording = Required<Pick<WholeSession, "meta" | "source">> & { events: readonly RecordedEvent[] };

interface ViolationPage {
  readonly html: string;
  /** For a page with only a part of the run: its ids of the run's events. */
  readonly ids?: ReadonlyMap<number, number> | undefined;
}

/** Programs and real servers send so many messages that the page of a long run has only the part around its proof. */
function shortened(whole: Recording, proof: readonly number[]): Recording & Pick<ViolationPage, "ids"> {
  const listed = whole.events
    .flatMap((event) => storedExplanation(event)?.list?.steps ?? [])
    .flatMap(({ fold, events }) => (fold === undefined ? events.slice(0, 1) : []));
  const part = excerptOf(whole.events, [...proof, ...listed]);
  if (part === whole.events) return whole;
  const ids = new Map(part.map(({ id }, index) => [id, index + 1]));
  const [kept, all] = [part, whole.events].map(({ length }) => length.toLocaleString("en"));
  const note = `This page has only a part of the run: ${kept} of its ${all} events, around the proof. session.lightcone has them all.`;
  const events = part.map((event, index) => ({ ...withNewIds(event, ids), id: index + 1 }));
  return { meta: { ...whole.meta, note }, events, source: null, ids };
}

/** Returns null when there is nothing to show, or when the run is too long for a page and `mayShorten` is false. */
export function violationPage(
  whole: Recording,
  verdict: RunVerdict,
  rendererDir: string,
  mayShorten = false,
): ViolationPage | null {
  const failed = verdict.results.filter(
    (result) => result.verdict === "violated" || proofIn(result) !== null,
  );
  if (failed.length === 0) return null;
  const proof = failed.flatMap((result) => result.proof);
  const { meta, events, source, ids } = mayShorten ? shortened(whole, proof) : { ...whole, ids: undefined };
  if (events.length > pageEventsMax) return null;
  // With the source of a lesson that holds, it would open at the lesson's question.
  const recording = {
    meta,
    events,
    annotations: noAnnotations,
    source: source?.holds === true ? null : source,
  };
  return { html: [...pageOf(recording, {}, rendererDir)].join(""), ids };
}

/** The report whose steps name the events as the page does, so that a row can link to its event. */
export function linkedTo(page: ViolationPage | null, report: Report): Report {
  const ids = page?.ids;
  if (ids === undefined) return report;
  const findings = report.findings.map((finding) => ({
    ...finding,
    explanation: finding.explanation && explanationWithNewIds(finding.explanation, ids),
  }));
  return { ...report, findings };
}
