/** The answer to a "why": the question, its cause in one sentence, and the chain of events that proves it. */
import { CircleHelp, Copy, List, LocateFixed, RefreshCw } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { eventsIn, type Explanation, type Sentence } from "../../shared/trace/causes/explanation.ts";
import type { Question } from "../../shared/trace/causes/question.ts";
import { findingsOf } from "../../shared/trace/causes/questions.ts";
import { labLane } from "../../shared/trace/event.ts";
import { sentenceOf } from "../../shared/trace/sentences.ts";
import { describeTime } from "../../shared/trace/times.ts";
import { useNodeColours } from "../base/colours.ts";
import { isImported, useHasTimes } from "../base/session/imported.ts";
import { showEvent, showEvents } from "../base/show-event.ts";
import { inSlices } from "../base/slices.ts";
import { isGoingOn, labStore, useLab } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { Button } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { Link } from "../base/ui/event-parts.tsx";
import { Fold } from "../base/ui/fold.tsx";
import frame from "../base/ui/inspector.module.css";
import { cx } from "../base/ui/cx.ts";
import { elapsed, plural } from "../base/format.ts";
import { inquiryOf, showExplanation, travelBack, useExplained } from "./asking.ts";
import styles from "./causes.module.css";

/** The answer to the last question, or else the events that call for one. */
export function WhyPanel() {
  const session = useLab((state) => state.session);
  const explanation = useExplained((state) => (state.session === session ? state.explanation : null));
  return explanation === null ? (
    <Findings key={session} />
  ) : (
    <Explained key={explanation.question} explanation={explanation} />
  );
}

/** In a narrow column, a line would often end after "node-". */
const unbroken = (text: string): ReactNode =>
  text.split(/(node-\d+)/).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={index} className={styles["name"]}>
        {part}
      </span>
    ),
  );

/** A longer chain is folded after this many sentences. */
const chainMax = 6;

function Explained({ explanation }: { readonly explanation: Explanation }) {
  const { question, answer, sentences } = explanation;
  const head = useRef<HTMLElement>(null);
  // So a screen reader reads the answer, and Tab leads on to its sentences.
  useEffect(() => head.current?.focus(), []);
  // A full stop within a quoted value does not end the sentence.
  const [cause = answer] = /^(?:“[^”]*”|[^“])*?\.(?= |$)/.exec(answer) ?? [];
  const shown = sentences.length > chainMax + 1 ? chainMax : sentences.length;
  return (
    <article className={cx(frame["inspector"], styles["panel"])} aria-label="Explanation">
      <header ref={head} tabIndex={-1}>
        <h2>
          <span>{unbroken(question)}</span>
        </h2>
        <p>
          <strong>{unbroken(cause)}</strong>
          {unbroken(answer.slice(cause.length))}
        </p>
      </header>
      <Chain sentences={sentences.slice(0, shown)} />
      <Moment />
      {shown < sentences.length && (
        <Fold title={`The rest of the chain (${sentences.length - shown})`}>
          <Chain sentences={sentences.slice(shown)} />
        </Fold>
      )}
      <Fold title="More">
        <div className={styles["more"]}>
          <Button icon={LocateFixed} onClick={() => showEvents(eventsIn(sentences))}>
            Show all its events
          </Button>
          <Button icon={Copy} onClick={() => void copy(explanation)}>
            Copy as text
          </Button>
          <Button icon={List} onClick={() => showExplanation(null)}>
            List what else can be explained
          </Button>
        </div>
      </Fold>
    </article>
  );
}

function Chain({ sentences }: { readonly sentences: readonly Sentence[] }) {
  return (
    <ol className={styles["chain"]}>
      {sentences.map(({ words, events }, index) => (
        <Line key={index} id={events.at(-1)} onClick={(id) => void showEvent(id)}>
          {unbroken(words)}
        </Line>
      ))}
    </ol>
  );
}

/** Says that the views show the past, as long as the cursor is where the question put it. */
function Moment() {
  const trip = useExplained((state) => state.trip);
  const cursor = useLab((state) => state.cursor);
  const first = useLab((state) => state.history.first);
  const isGrowing = useLab(isGoingOn);
  const [isImport, hasTimes] = [useLab(isImported), useHasTimes()];
  if (trip === null || cursor === null || cursor !== trip.to) return null;
  return (
    <p className={styles["quiet"]}>
      The {isImport ? "session" : "cluster"} is shown as it was{" "}
      {hasTimes ? `at ${elapsed(cursor - first, 1)}` : "then"}.{" "}
      <Link onClick={travelBack}>
        {isGrowing && trip.from.cursor === null ? "Back to the present" : "Go back"}
      </Link>
    </p>
  );
}

async function copy({ question, answer, sentences }: Explanation): Promise<void> {
  const { history } = labStore.getState();
  const lines = sentences.map(({ words, events }, index) => {
    const event = history.event(events.at(-1) ?? 0);
    return `${index + 1}. ${words}${event ? ` (${[`event ${event.id}`, describeTime(history, event)].filter(Boolean).join(", ")})` : ""}`;
  });
  try {
    await navigator.clipboard.writeText([question, answer, "", ...lines].join("\n"));
    showToast({ level: "info", text: "The explanation was copied." });
  } catch {
    showToast({
      level: "error",
      text: "This page may not use the clipboard. “lightcone why” prints the same text.",
    });
  }
}

function Line(props: {
  readonly id: number | undefined;
  readonly onClick: (id: number) => void;
  readonly children: ReactNode;
}) {
  const { id } = props;
  const history = useLab((state) => state.history);
  const isSelected = useLab(({ selection }) => selection?.kind === "event" && selection.id === id);
  const coloursOf = useNodeColours();
  const event = history.event(id ?? 0);
  const colour = event === undefined || event.node === labLane ? undefined : coloursOf(event.node).strong;
  const parts = (
    <>
      <span className={styles["dot"]} data-lab={event?.node === labLane} style={{ background: colour }} />
      <span>
        {props.children}{" "}
        {id !== undefined && (
          <span className={styles["time"]}>
            {event === undefined ? "earlier" : describeTime(history, event)}
          </span>
        )}
      </span>
    </>
  );
  if (id === undefined)
    return (
      <li>
        <div className={styles["line"]}>{parts}</div>
      </li>
    );
  return (
    <li>
      <button
        type="button"
        className={styles["line"]}
        aria-current={isSelected}
        onClick={() => props.onClick(id)}
      >
        {parts}
      </button>
    </li>
  );
}

const listedMax = 200;

function Findings() {
  const history = useLab((state) => state.history);
  const isRead = useLab((state) => state.loading === null);
  const isGrowing = useLab(isGoingOn);
  const [round, setRound] = useState(0);
  const [findings, setFindings] = useState<readonly Question[] | number>(0);
  const [kind, setKind] = useState<string | null>(null);
  useEffect(() => {
    const ending = new AbortController();
    if (isRead)
      void inSlices(findingsOf(inquiryOf()), ending.signal, setFindings).then(
        (all) => all && setFindings(all),
      );
    return () => ending.abort();
    // oxlint-disable-next-line react/exhaustive-effect-dependencies
  }, [history, isRead, round]);
  if (typeof findings === "number")
    return (
      <EmptyState
        title="Looking for events to explain…"
        action={<progress aria-label="Events examined" value={findings} />}
      />
    );
  const again = isGrowing && (
    <Button icon={RefreshCw} onClick={() => setRound(round + 1)}>
      Look again
    </Button>
  );
  if (findings.length === 0)
    return (
      <EmptyState icon={CircleHelp} title="Nothing here calls for an explanation" action={again}>
        Conflicts, stale reads, failed requests and suspicions are listed here. To see where a value came
        from, select a read and press Y.
      </EmptyState>
    );
  const byKind = Map.groupBy(findings, (finding): string => finding.kind);
  const listed = byKind.get(kind ?? "") ?? findings;
  return (
    <div className={cx(frame["inspector"], styles["panel"])}>
      <div className={styles["kinds"]}>
        {[...byKind].map(([name, { length }]) => (
          <Button
            key={name}
            variant={name === kind ? "primary" : "plain"}
            aria-pressed={name === kind}
            onClick={() => setKind(name === kind ? null : name)}
          >
            {plural(length, name)}
          </Button>
        ))}
        {again}
        <span className={styles["quiet"]}>
          {history.isPart && "In the part that this window holds. "}
          {listed.length > listedMax && `The newest ${listedMax} are listed. `}Choose one to have it
          explained.
        </span>
      </div>
      <ul aria-label="Events to explain">
        {listed
          .slice(-listedMax)
          .toReversed()
          .map((finding) => (
            <Line
              key={finding.event.id}
              id={finding.event.id}
              onClick={() => showExplanation(finding.explain())}
            >
              <b className={styles["kind"]}>{finding.kind}</b> {sentenceOf(finding.event, history)}
            </Line>
          ))}
      </ul>
    </div>
  );
}
