import { CircleHelp, Copy, List, LocateFixed, RefreshCw } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { eventsIn, type Explanation } from "../../shared/causes/explanation.ts";
import { findingsOf, type Question } from "../../shared/causes/questions.ts";
import { sentenceOf } from "../../shared/trace/sentences.ts";
import { showEvent, showEvents } from "../base/show-event.ts";
import { inSlices } from "../base/slices.ts";
import { isGoingOn, labStore, useLab } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { Button, IconButton } from "../base/ui/button.tsx";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { Sign } from "../base/ui/sign.tsx";
import { elapsed, plural } from "../base/words.ts";
import { inquiryOf, showExplanation, useExplained } from "./asking.ts";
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

function Explained({ explanation }: { readonly explanation: Explanation }) {
  const { question, answer, sentences } = explanation;
  const head = useRef<HTMLDivElement>(null);
  // So a screen reader reads the answer, and Tab leads on to its sentences.
  useEffect(() => head.current?.focus(), []);
  return (
    <article className={styles["panel"]} aria-label="Explanation">
      <header>
        <div ref={head} tabIndex={-1} className={styles["answer"]}>
          <h2>{question}</h2>
          <p>{answer}</p>
        </div>
        <IconButton
          icon={LocateFixed}
          label="Show all its events"
          onClick={() => showEvents(eventsIn(sentences))}
        />
        <IconButton icon={Copy} label="Copy as text" onClick={() => void copy(explanation)} />
        <IconButton
          icon={List}
          label="List what else can be explained"
          onClick={() => showExplanation(null)}
        />
      </header>
      <ol>
        {sentences.map(({ words, events }, index) => (
          <Line key={index} id={events.at(-1)} onClick={(id) => void showEvent(id)}>
            {words}
          </Line>
        ))}
      </ol>
    </article>
  );
}

async function copy({ question, answer, sentences }: Explanation): Promise<void> {
  const { history } = labStore.getState();
  const lines = sentences.map(({ words, events }, index) => {
    const event = history.event(events.at(-1) ?? 0);
    return `${index + 1}. ${words}${event ? ` (event ${event.id}, ${elapsed(event.at - history.first, 1)})` : ""}`;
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
  const words = <span className={styles["words"]}>{props.children}</span>;
  if (id === undefined) return <li className={styles["line"]}>{words}</li>;
  const event = history.event(id);
  return (
    <li>
      <button
        type="button"
        className={styles["line"]}
        aria-current={isSelected}
        onClick={() => props.onClick(id)}
      >
        <span className={styles["time"]}>
          {event === undefined ? "earlier" : elapsed(event.at - history.first, 1)}
        </span>
        <span>{event && <Sign op={event.op} />}</span>
        {words}
        <span className={styles["quiet"]}>event {id}</span>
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
    <div className={styles["panel"]}>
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
              <b>{finding.kind}</b> {sentenceOf(finding.event, history)}
            </Line>
          ))}
      </ul>
    </div>
  );
}
