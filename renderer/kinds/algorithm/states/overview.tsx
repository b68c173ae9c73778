/** The inspector of an algorithm while nothing is selected: what went wrong, or else what it is and how to begin. */
import { explainReported } from "../../../../shared/explain/failure.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { stepOf } from "../../../../shared/trace/steps.ts";
import { assumptionsOf, linkWords } from "../../../../shared/kinds/algorithm/trace/assumptions.ts";
import { effectSentence } from "../../../../shared/kinds/algorithm/trace/sentences.ts";
import { algorithmIn, type Described } from "../../../../shared/kinds/algorithm/trace/session.ts";
import {
  mistakesIn,
  type Violation,
  violationsIn,
} from "../../../../shared/kinds/algorithm/trace/verdicts.ts";
import { clusterIn } from "../../../../shared/trace/cluster.ts";
import { isRecord } from "../../../../shared/events/detail.ts";
import { type Detail, labLane } from "../../../../shared/events/event.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { sentenceOf } from "../../../../shared/trace/words/sentences.ts";
import { valueText } from "../../../../shared/trace/words/words.ts";
import { actionLabels } from "../actions/actions.ts";
import { showProof } from "../../../base/shown-proof.ts";
import { isSimulated, selectEvent, useLab } from "../../../base/store.ts";
import { Link, Section } from "../../../base/ui/event-parts.tsx";
import inspector from "../../../base/ui/inspector.module.css";
import styles from "./states.module.css";
import { StatesView } from "./states-view.tsx";
import { causeSentence } from "./step-sentence.ts";
import { useMoment } from "../../../base/use-moment.ts";
import { algorithmPlace } from "../door.ts";

export function AlgorithmOverview() {
  const { eventLog, at } = useMoment();
  const [isLive, isOnProcesses] = [useLab(({ mode }) => mode.kind === "live"), !useLab(isSimulated)];
  // That place has no room for the views, and shows the file itself.
  const isBesideCode = useLab(({ place }) => place === algorithmPlace);
  const info = algorithmIn(eventLog);
  if (info === null) return null;
  const violation = violationsIn(eventLog).findLast((each) => each.at <= at);
  const mistake = mistakesIn(eventLog).findLast((each) => each.at <= at);
  const buttons = isLive ? actionLabels() : [];
  const changes = changesOf(info, clusterIn(eventLog).settings);
  return (
    <article className={inspector["inspector"]} aria-label="Algorithm">
      {mistake !== undefined && (
        <header>
          <h2 className={styles["alarm"]}>A mistake crashed {mistake.node}</h2>
          <p>{sentenceOf(mistake, eventLog)}</p>
          <Link onClick={() => selectEvent(mistake.id)}>Show the step</Link>
        </header>
      )}
      {violation !== undefined && <Broken eventLog={eventLog} violation={violation} />}
      {isBesideCode ? (
        <Section title="States">
          <StatesView isInColumn />
        </Section>
      ) : (
        <>
          <header>
            <h2>{info.name}</h2>
            <p>
              {info.about}{" "}
              {isLive && (isOnProcesses ? "Each node is a process." : "Its nodes run inside this page.")}{" "}
              {buttons.length > 0 && `Press ${listed(buttons, "or")} in the bar above. `}
              Click a mark to see what its step changed.
            </p>
          </header>
          <List title="It assumes" items={assumptionsOf(info)} />
          <List title="Changed for this run" items={changes} />
        </>
      )}
    </article>
  );
}

function changesOf({ assumptions }: Described, { links, disk, options }: Detail): string[] {
  const other = Object.entries(linkWords).find(([name]) => name === links && name !== assumptions.links);
  return [
    ...(other === undefined ? [] : [other[1]]),
    ...(disk === false ? ["A crash loses the disk"] : []),
    ...Object.entries(isRecord(options) ? options : {}).map(
      ([name, value]) => `${name} is ${valueText(value)}`,
    ),
  ];
}

function List({ title, items }: { readonly title: string; readonly items: readonly string[] }) {
  return (
    items.length > 0 && (
      <Section title={title}>
        <ul className={styles["list"]}>
          {items.map((item) => (
            <li key={item}>{item}</li>
          ))}
        </ul>
      </Section>
    )
  );
}

function Broken({ eventLog, violation }: { readonly eventLog: EventLog; readonly violation: Violation }) {
  const { name, reason, proof, isAtEnd } = violation;
  const events = eventLog.withIds(proof);
  return (
    <>
      <header>
        <h2 className={styles["alarm"]}>
          “{name}” is {isAtEnd ? "false at the end" : "broken"}
        </h2>
        <p>{reason}</p>
        <Link onClick={() => showProof(explainReported(eventLog, violation.event))}>List the steps</Link>
      </header>
      {events.length > 0 && (
        <Section title={events.length === 1 ? "The step that led to it" : "The steps that led to it"}>
          <ol className={styles["list"]}>
            {events.map((event) => {
              const step = event.node === labLane ? null : stepOf(eventLog, event);
              const cause = step?.[0] ?? event;
              return (
                <li key={event.id}>
                  <Link onClick={() => selectEvent(cause.id)}>{causeSentence(eventLog, cause)}</Link>{" "}
                  {step && effectSentence(step)}
                </li>
              );
            })}
          </ol>
        </Section>
      )}
    </>
  );
}
