/** The page of a hunt: its verdict, a proof, each group of failures with a link to the report of a run, and what was covered. */
import { basename, join } from "node:path";
import type { Finding, ReportPage, Row, VerdictName } from "../../../shared/report/types.ts";
import { asSentence, plural } from "../../../shared/text/phrases.ts";
import type { Redaction } from "../../../shared/formats/export/redaction.ts";
import { disposable } from "../../files/with-file.ts";
import type { FailureGroup } from "../../hunt/groups.ts";
import type { HuntProgress } from "../../hunt/hunt.ts";
import { runFiles } from "../../scenario/run-file-names.ts";
import { closingEvents } from "../../scenario/run-explanation.ts";
import { SessionFile } from "../../sessions/file.ts";
import { redactionOf } from "../../sessions/redacted.ts";
import { isTaken, writeReportFile } from "../../transfer/report-file.ts";
import { builtRenderer } from "../../transfer/viewer.ts";
import { describeHunt, failedText, needsTexts, printedMax, seedsText } from "./outcome.ts";
import { type KeptRun, keptRun, type LeadingFailure, smallestRun } from "./real.ts";
import { smallestTexts } from "./smallest.ts";
import { neverTrueFindings, sawRows, untestedWarnings } from "./saw.ts";

interface Hunted extends Pick<ReportPage, "title" | "again"> {
  readonly verdict: VerdictName;
  readonly progress: Pick<HuntProgress, "done" | "total" | "failures" | "reached" | "saw" | "untested">;
  readonly groups: readonly FailureGroup[];
  readonly folder: string;
  readonly leading: LeadingFailure | undefined;
}

const linkTo = (run: KeptRun | null) => run?.report && `${basename(run.folder)}/${runFiles.report}`;

/** The example of a group, and on real processes its smallest plan. */
function findingsOf(group: FailureGroup, folder: string): Finding[] {
  const { seed, verdict, words, found } = group.example;
  const notes = [...(group.seeds.length > 1 ? [seedsText(group)] : []), ...needsTexts(group)];
  const first = {
    verdict,
    words: `${words} (seed ${seed})`,
    found,
    notes,
    link: linkTo(keptRun(folder, seed)),
  };
  const smallest = smallestTexts(group.minimised).map(asSentence);
  const link = linkTo(smallestRun(group.minimised));
  if (link === undefined) return [{ ...first, notes: [...notes, ...smallest] }];
  return [
    first,
    { verdict, words: `${words} (seed ${seed}, smallest plan)`, found: null, notes: smallest, link },
  ];
}

const withProof = (finding: Finding, leading: LeadingFailure | undefined): Finding =>
  leading?.run.report !== undefined && finding.link === linkTo(leading.run)
    ? { ...finding, explanation: leading.explanation }
    : finding;

/** All runs of a hunt have the same settings, so that of one kept run fits the page. */
function redactionFor({ leading, groups, folder }: Hunted): Redaction | undefined {
  const run =
    leading?.run ?? groups.map(({ example }) => keptRun(folder, example.seed)).find((each) => each !== null);
  // Somebody may have deleted or damaged it.
  if (run === undefined || SessionFile.endAt(join(run.folder, runFiles.session)) === null) return undefined;
  using session = disposable(SessionFile.open(join(run.folder, runFiles.session), false));
  return redactionOf([...session.ofLab(["cluster"], 0), ...closingEvents(session)], session.source);
}

/** Returns the path of the page. Null when a file of the user has its name. */
export function writeHuntReport(hunted: Hunted): string | null {
  const { title, again, verdict, folder, progress, groups } = hunted;
  const { done, total, failures, reached } = progress;
  const path = join(folder, runFiles.report);
  if (isTaken(path)) return null;
  const all = groups.map((group) => findingsOf(group, folder));
  const shown = all.toSorted(([a], [b]) => Number(!a!.link) - Number(!b!.link)).slice(0, printedMax);
  const findings = shown.flat().map((finding) => withProof(finding, hunted.leading));
  const more = all.length - shown.length;
  const paths = Object.entries(reached).toSorted((a, b) => a[1] - b[1]);
  const covered: Row[] = [
    [
      "seeds",
      `${done} of ${total} run, ${failedText(failures, failures.length > 1 ? groups : [])}${more > 0 ? `, of which ${more} are only in the ledger` : ""}`,
    ],
    ...paths.map(([name, runs], index): Row => [
      index === 0 ? "rare paths" : "",
      `${name}: ${plural(runs, "run")}`,
    ]),
    ...sawRows(progress),
  ];
  const empty = {
    timing: { latencies: [], errors: [] },
    figures: [],
    faults: [],
    warnings: untestedWarnings(progress),
    course: null,
  };
  const page = {
    ...empty,
    title,
    again,
    verdict,
    word: verdict,
    reasons: [describeHunt(verdict, progress)],
    findings: [...findings, ...neverTrueFindings(progress)],
    evidence: [covered],
  };
  writeReportFile(path, page, builtRenderer, redactionFor(hunted));
  return path;
}
