import { CircleHelp, LocateFixed } from "lucide-react";
import { useMemo, useState } from "react";
import { describeConflict } from "../../../../shared/kinds/store/trace/causes/describe-conflict.ts";
import { eventsIn, Inquiry, type ShownSentence } from "../../../../shared/explain/explanation.ts";
import { momentOf } from "../../../../shared/explain/causes/moment.ts";
import { asKey } from "../../../../shared/ids.ts";
import { pairsOf, proofOf } from "../../../../shared/kinds/store/trace/conflict.ts";
import { dottedCopiesAt } from "../../../../shared/kinds/store/trace/replicas/key-history.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { describeVersion } from "../../../../shared/trace/keys/describe-version.ts";
import { useAskedWhy } from "../../../base/chosen-key.ts";
import { showEvent, showEvents } from "../../../base/show-event.ts";
import { labStore, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { Select } from "../../../base/ui/field.tsx";
import styles from "./key.module.css";

/** Answers "Why is there a conflict here?" with the fewest events that prove it. */
export function WhyConflict({
  keyName,
  dots,
}: {
  readonly keyName: string;
  readonly dots: readonly string[];
}) {
  const isAsked = useAskedWhy(({ key }) => key === keyName);
  const pairs = pairsOf(dots);
  const [chosen, setChosen] = useState(0);
  const pair = pairs[chosen] ?? pairs[0];
  if (pair === undefined) return null;
  return (
    <section className={styles["why"]} aria-label="Why is there a conflict here?">
      <div className={styles["ask"]}>
        <Button
          icon={CircleHelp}
          variant={isAsked ? "plain" : "primary"}
          aria-expanded={isAsked}
          onClick={() => useAskedWhy.setState({ key: isAsked ? null : keyName })}
        >
          Why is there a conflict here?
        </Button>
        {isAsked && pairs.length > 1 && (
          <PairChoice keyName={keyName} pairs={pairs} chosen={chosen} onChoose={setChosen} />
        )}
      </div>
      {isAsked && <Proof keyName={keyName} a={pair[0]} b={pair[1]} />}
    </section>
  );
}

function PairChoice(props: {
  readonly keyName: string;
  readonly pairs: readonly (readonly string[])[];
  readonly chosen: number;
  readonly onChoose: (index: number) => void;
}) {
  const eventLog = useLab((state) => state.eventLog);
  const { writes } = useMemo(
    () => dottedCopiesAt(eventLog, asKey(props.keyName), null),
    [eventLog, props.keyName],
  );
  const named = (dot: string) => (writes.has(dot) ? describeVersion(writes.get(dot)!) : "an earlier value");
  return (
    <Select
      aria-label="Which two versions"
      value={props.chosen}
      onChange={(event) => props.onChoose(Number(event.target.value))}
      options={props.pairs.map((pair, index) => [index, pair.map(named).join(" and ")])}
    />
  );
}

function Proof({ keyName, a, b }: { readonly keyName: string; readonly a: string; readonly b: string }) {
  const eventLog = useLab((state) => state.eventLog);
  const causality = useLab((state) => state.causality);
  const version = useLab((state) => state.eventLogVersion);
  // A finished proof does not change. A proof that lacked an event is searched for again when events arrive.
  const explanation = useMemo(
    () => {
      const proof = proofOf(eventLog, causality, asKey(keyName), [a, b]);
      if (proof === null) return null;
      const inquiry = new Inquiry(eventLog, causality);
      const draft = describeConflict(inquiry, proof);
      const [cause, ...rest] = inquiry.sifted(draft.answer).map(({ words }) => words);
      return { cause, rest, sentences: inquiry.checked({ ...draft, question: "" }).sentences };
    },
    // oxlint-disable-next-line react/exhaustive-deps
    [eventLog, causality, keyName, a, b, version],
  );
  if (explanation === null) return <NoProof eventLog={eventLog} keyName={keyName} dots={[a, b]} />;
  const events = eventsIn(explanation.sentences);
  return (
    <>
      <p>
        <strong>{explanation.cause}</strong> {explanation.rest.join(" ")}
      </p>
      <ol className={styles["sentences"]}>
        {explanation.sentences.map((sentence) => (
          <li key={sentence.words}>
            <ProofSentence sentence={sentence} />
          </li>
        ))}
      </ol>
      <Button icon={LocateFixed} onClick={() => showAll(events)}>
        Show the {events.length} events that prove it
      </Button>
    </>
  );
}

function NoProof(props: {
  readonly eventLog: EventLog;
  readonly keyName: string;
  readonly dots: readonly string[];
}) {
  const { eventLog, keyName, dots } = props;
  const setCursor = useLab((state) => state.setCursor);
  const { writes } = dottedCopiesAt(eventLog, asKey(keyName), null);
  const earlier = dots.map((dot) => writes.get(dot)).find((write) => write && !eventLog.holds(write.at));
  if (earlier === undefined)
    return (
      <p className={styles["hint"]}>
        The trace does not explain this conflict. Either one of the two writes is missing from the trace, or
        one write had seen the other.
      </p>
    );
  return (
    <>
      <p className={styles["hint"]}>
        The write of {describeVersion(earlier)} is older than the events that this window has loaded.
      </p>
      <Button icon={LocateFixed} onClick={() => setCursor(earlier.at)}>
        Go to that moment
      </Button>
    </>
  );
}

function ProofSentence({ sentence: { words, events } }: { readonly sentence: ShownSentence }) {
  const last = events.at(-1);
  if (last === undefined) return words;
  return (
    <button type="button" className={styles["sentence"]} onClick={() => showOne(events, last)}>
      {words}
    </button>
  );
}

/** Marks all these events and shows them together, with the cluster as it was then. */
function showAll(events: readonly number[]): void {
  const { eventLog, select, setCursor } = labStore.getState();
  select({ kind: "event", id: events.at(-1)! });
  setCursor(momentOf(eventLog, events));
  showEvents(events);
}

function showOne(events: readonly number[], id: number): void {
  showEvents(events);
  void showEvent(id);
}
