/** A report from top to bottom: the verdict, the proof, the evidence, the requests, the whole history, the command. */
import { CircleCheck, CircleHelp, CircleX } from "lucide-react";
import { expectsNothing } from "../../shared/report/ending.ts";
import type { Finding, ReportPage } from "../../shared/report/types.ts";
import { oneSentenceALine } from "../../shared/text/layout.ts";
import { capitalised, plural } from "../../shared/text/phrases.ts";
import { useScrollFocus } from "../base/ui/use-scroll-focus.ts";
import { ExplanationView } from "../proof/explanation-view.tsx";
import type { TimelineLink } from "../proof/step-view.tsx";
import { CourseView } from "./course-view.tsx";
import { PhaseTableView } from "./phase-table-view.tsx";
import styles from "./report.module.css";
import { EvidenceSection, Section } from "./tables.tsx";

const icons = { holds: CircleCheck, violated: CircleX, unknown: CircleHelp };

const sentencesOf = (text: string | null): string[] =>
  text === null ? [] : oneSentenceALine(text).split("\n");

/** The verdict in one sentence, and the sentences that follow it. */
function headlineOf({ verdict, reasons, findings }: ReportPage): string[] {
  if (reasons.length > 0) return reasons.flatMap(sentencesOf);
  if (findings.length === 0) return [expectsNothing];
  if (verdict === "holds" && findings.length > 1) return [`All ${findings.length} expectations hold.`];
  return sentencesOf(findings[0]!.found).slice(0, 1);
}

export function ReportView({ page }: { readonly page: ReportPage }) {
  const { title, verdict, word, findings, course, again, timeline } = page;
  const failure = findings.find(({ explanation }) => explanation !== undefined);
  const [headline, ...more] =
    failure === undefined ? headlineOf(page) : [failure.explanation!.answer, ...page.reasons];
  const others = findings.filter((finding) => finding !== failure);
  const isExpected = verdict === "holds" && failure !== undefined;
  const tone = isExpected ? "violated" : verdict;
  const Icon = icons[tone];
  const scrolled = useScrollFocus<HTMLElement>();
  return (
    <article ref={scrolled} className={styles["report"]} aria-label="Report">
      <header>
        <p className={styles["title"]}>
          <strong className={styles["verdict"]} data-verdict={tone}>
            <Icon aria-hidden />
            {isExpected ? "Expected failure" : capitalised(word)}
          </strong>
          {title}
        </p>
        <h1>{headline}</h1>
        {more.length > 0 && <p>{more.join(" ")}</p>}
        {page.conditionRemarks?.map((text) => (
          <p key={text}>{text}</p>
        ))}
      </header>
      {failure !== undefined && <Proof finding={failure} timeline={timeline} />}
      {others.length > 0 && (
        <Section
          title={failure === undefined ? "What was checked" : plural(others.length, "other expectation")}
        >
          <Findings findings={others} said={headline} />
        </Section>
      )}
      <EvidenceSection report={page} />
      {page.phases !== undefined && (
        <Section title="Requests in each phase">
          <PhaseTableView table={page.phases} />
        </Section>
      )}
      {course !== null && course.bars.length > 0 && (
        <CourseView course={course} timing={page.timing} recorded={page.requests} />
      )}
      <Section title="To repeat it">
        <pre className={styles["command"]}>{again.command}</pre>
        {again.caveat !== undefined && <p>{again.caveat}</p>}
      </Section>
      {again.keep !== undefined && (
        <Section title="To keep it as a test">
          <pre className={styles["command"]}>{again.keep}</pre>
          <p>
            This command saves the failure as a regression test. Run it in the folder in which the hunt was
            started.
          </p>
        </Section>
      )}
    </article>
  );
}

function Proof({ finding, timeline }: { readonly finding: Finding; readonly timeline: string | undefined }) {
  const { explanation, words, notes, link } = finding;
  const timelineLink: TimelineLink = (step, text) => (
    <a href={`${timeline}#step=${explanation!.list!.steps.indexOf(step)}`}>{text}</a>
  );
  return (
    <section className={styles["proof"]} aria-label="Proof">
      <ExplanationView
        explanation={explanation!}
        timelineLink={timeline === undefined ? undefined : timelineLink}
      />
      {[`Expected: ${words}.`, ...notes].map((note, index) => (
        <p key={index} className={styles["note"]}>
          {note}
        </p>
      ))}
      {link !== undefined && <a href={link}>Open the report of this run</a>}
    </section>
  );
}

/** `said` is the sentence of the headline. */
function Findings({
  findings,
  said,
}: {
  readonly findings: readonly Finding[];
  readonly said: string | undefined;
}) {
  return (
    <ul className={styles["findings"]}>
      {findings.map(({ verdict, words, found, notes, link }, index) => (
        <li key={index}>
          <strong data-verdict={verdict}>{capitalised(verdict)}</strong>
          <div>
            <h3>{verdict === "holds" ? capitalised(words) : `Expected: ${words}`}</h3>
            {sentencesOf(found).map(
              (sentence, place) => (index + place > 0 || sentence !== said) && <p key={place}>{sentence}</p>,
            )}
            {notes.map((note, place) => (
              <p key={place} className={styles["note"]}>
                {note}
              </p>
            ))}
            {link !== undefined && <a href={link}>Open the report of this run</a>}
          </div>
        </li>
      ))}
    </ul>
  );
}
