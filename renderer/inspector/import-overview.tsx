/** The inspector of an imported session while nothing is selected: what happened in the trace, and the other traces. */
import { useState } from "react";
import { describeFailure } from "../../shared/explain/causes/failure.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { failuresIn, guessedIn, lacksMessages } from "../../shared/trace/imported/highlights.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { failureOf, guessesOf } from "../../shared/trace/imported/imported.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { hasTimes } from "../../shared/trace/imported/times.ts";
import { durationOfTrace, spansOf, type Trace, tracesOf } from "../../shared/trace/imported/traces.ts";
import { traceName, writtenHappening } from "../../shared/trace/imported/written.ts";
import { followTrace, useFollowedTrace, useImportVersion } from "../base/session/imported.ts";
import { showEvent } from "../base/show-event.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Link, Section } from "../base/ui/event-parts.tsx";
import { FailedSign } from "../base/ui/failed-sign.tsx";
import frame from "../base/ui/inspector.module.css";
import { WordChoice } from "../base/ui/toggle.tsx";
import { duration, groupedCount, plural } from "../base/format.ts";
import { inquiryOf } from "../causes/asking.ts";
import styles from "./import-overview.module.css";

const listedMax = 3;
const tracesMax = 40;

export function ImportOverview() {
  const eventLog = useLab((state) => state.eventLog);
  const trace = useFollowedTrace();
  useImportVersion();
  const failures = trace?.events.filter((event) => failureOf(event) !== null) ?? failuresIn(eventLog);
  const guessed = trace?.events.filter((event) => guessesOf(event).length > 0) ?? guessedIn(eventLog);
  return (
    <article className={frame["inspector"]} aria-label="The imported recording">
      {trace === null ? (
        <WholeHeader eventLog={eventLog} />
      ) : (
        <TraceHeader eventLog={eventLog} trace={trace} />
      )}
      <Failures events={failures} eventLog={eventLog} />
      <Guesses events={guessed} />
      {tracesOf(eventLog).length > 1 && <Traces all={tracesOf(eventLog)} followed={trace} />}
      <p className={frame["quiet"]}>
        Click an event to see what it could have known. Shift+click another one to compare.
      </p>
    </article>
  );
}

const processes = (count: number): string =>
  `${groupedCount(count)} ${count === 1 ? "process" : "processes"}`;

function WholeHeader({ eventLog }: { readonly eventLog: EventLog }) {
  const { length } = tracesOf(eventLog);
  return (
    <header>
      <h2>
        {length === 0 ? plural(eventLog.size, "event") : plural(length, "trace")} of{" "}
        {processes(eventLog.lanes.length)}
      </h2>
      <p>
        {hasTimes(eventLog)
          ? `They cover ${duration(eventLog.last - eventLog.first)}.`
          : "The file has no times, so the picture shows only the order of the events."}{" "}
        {lacksMessages(eventLog)
          ? "The log has no messages, so its arrows are inferred from request ids and times."
          : "Two events are concurrent if no arrows lead from one to the other."}
      </p>
    </header>
  );
}

function TraceHeader({ eventLog, trace }: { readonly eventLog: EventLog; readonly trace: Trace }) {
  const spans = spansOf(eventLog, trace);
  const { end } = spans[0]!;
  const failed = end !== null && failureOf(end) !== null ? end : null;
  const lanes = new Set(spans.map(({ node }) => node)).size;
  return (
    <header>
      <h2>
        {traceName(trace)}
        {failed !== null && " failed"}
      </h2>
      {failed !== null && <p>{describeFailure(inquiryOf(), failed)}</p>}
      <div className={styles["facts"]}>
        {plural(spans.length, "span")} in {processes(lanes)}, {duration(durationOfTrace(trace))}
        <code>{trace.id}</code>
      </div>
    </header>
  );
}

function Failures({
  events,
  eventLog,
}: {
  readonly events: readonly RecordedEvent[];
  readonly eventLog: EventLog;
}) {
  if (events.length === 0) return null;
  return (
    <Section title={`Failures (${groupedCount(events.length)})`}>
      <ul className={styles["events"]}>
        {events.slice(0, listedMax).map((event) => (
          <li key={event.id}>
            <div className={frame["quiet"]}>{laneName(eventLog, event.node)}</div>
            <Link onClick={() => void showEvent(event.id)}>{writtenHappening(event, eventLog)}</Link>
          </li>
        ))}
      </ul>
      {events.length > listedMax && <FoundBy query="kind:failed" />}
    </Section>
  );
}

/** Each reason for a guess is shown once. */
function Guesses({ events }: { readonly events: readonly RecordedEvent[] }) {
  if (events.length === 0) return null;
  const guesses = events.flatMap((event) => guessesOf(event).map((reason) => ({ reason, id: event.id })));
  const byReason = [...Map.groupBy(guesses, ({ reason }) => reason)];
  return (
    <Section title="Guesses of the import">
      <ul className={styles["events"]}>
        {byReason.slice(0, listedMax).map(([reason, all]) => (
          <li key={reason}>
            {reason}{" "}
            <Link onClick={() => void showEvent(all[0]!.id)}>
              {all.length === 1 ? "Show the event" : `Show the first of ${groupedCount(all.length)}`}
            </Link>
          </li>
        ))}
      </ul>
      {byReason.length > listedMax && <FoundBy query="kind:guessed" />}
    </Section>
  );
}

const FoundBy = ({ query }: { readonly query: string }) => (
  <p className={frame["quiet"]}>
    To find all of them, search for <code>{query}</code>.
  </p>
);

const orders = {
  "in order": (all: readonly Trace[]) => all,
  failed: (all: readonly Trace[]) => all.filter(({ failures }) => failures > 0),
  slowest: (all: readonly Trace[]) => all.toSorted((a, b) => durationOfTrace(b) - durationOfTrace(a)),
};

/** A page of the traces. It is the one that has the followed trace, until somebody turns it. */
function Traces({ all, followed }: { readonly all: readonly Trace[]; readonly followed: Trace | null }) {
  const [order, setOrder] = useState<keyof typeof orders>("in order");
  const [turned, setTurned] = useState<{ readonly by: Trace | null; readonly page: number } | null>(null);
  const listed = orders[order](all);
  const page =
    turned?.by === followed ? turned.page : Math.floor(Math.max(0, listed.indexOf(followed!)) / tracesMax);
  const turnTo = (next: number) => setTurned({ by: followed, page: next });
  return (
    <Section title={`Traces (${groupedCount(listed.length)})`}>
      <WordChoice
        label="List"
        options={(Object.keys(orders) as (keyof typeof orders)[]).map((name) => ({ name, label: name }))}
        value={order}
        onChange={(next) => {
          setOrder(next);
          turnTo(0);
        }}
      />
      <ul className={styles["traces"]}>
        {listed.slice(page * tracesMax, (page + 1) * tracesMax).map((trace) => (
          <li key={trace.id}>
            <button type="button" aria-current={trace === followed} onClick={() => followTrace(trace)}>
              <span>{trace.failures > 0 && <FailedSign />}</span>
              <span>{traceName(trace)}</span>
              <span>{duration(durationOfTrace(trace))}</span>
            </button>
          </li>
        ))}
      </ul>
      {listed.length > tracesMax && (
        <div className={frame["actions"]}>
          <Button disabled={page === 0} onClick={() => turnTo(page - 1)}>
            Previous {tracesMax}
          </Button>
          <Button disabled={(page + 1) * tracesMax >= listed.length} onClick={() => turnTo(page + 1)}>
            Next {tracesMax}
          </Button>
        </div>
      )}
    </Section>
  );
}
