import { compare } from "../../shared/clock/vector-clock.ts";
import { lacksMessages } from "../../shared/trace/imported/highlights.ts";
import { readerOf } from "../../shared/kinds/readers.ts";
import type { Causality } from "../../shared/trace/order/causality.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { clockWords } from "../../shared/trace/diagram/names.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { coneCaveat } from "../../shared/trace/outside.ts";
import { reasonOf } from "../../shared/trace/words/words.ts";
import { ClockLabel } from "./clock-label.tsx";
import { sentenceOf } from "../../shared/trace/words/sentences.ts";
import styles from "../base/ui/inspector.module.css";
import { Fact, Link, Section } from "../base/ui/event-parts.tsx";
import { shortName } from "./paint/paint-labels.ts";
import { Sign } from "../base/ui/sign.tsx";
import { groupedCount, duration, elapsed, timeOfDay } from "../base/format.ts";
import { faultsAt } from "../../shared/trace/faults/in-force.ts";
import { conesWithGaps, hiddenEnd } from "../../shared/trace/gaps.ts";
import { failureOf, isImportNote, isWritten, traceOf } from "../../shared/trace/imported/imported.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { isTimed } from "../../shared/trace/imported/times.ts";
import { FailedSign } from "../base/ui/failed-sign.tsx";
import { withoutExplanation } from "../../shared/trace/proof.ts";
import { withActorLabels } from "../../shared/trace/keys/actor-labels.ts";
import { WholeNames } from "../base/ui/whole-names.tsx";

interface EventInspectorProps {
  readonly event: RecordedEvent;
  readonly eventLog: EventLog;
  readonly causality: Causality;
  /** The order that the timeline uses for the light cone. When absent, the order by all messages. */
  readonly cones?: Causality;
  /** True where the node's own clock is shown already. */
  readonly hidesClock?: boolean;
  readonly onSelectEvent: (id: number) => void;
  readonly onSelectKey: (key: string) => void;
  readonly onSelectNode: (node: string) => void;
}

/** The name of an event and its sentence. `title` replaces the recorded name. */
export function EventHeader(
  props: Pick<EventInspectorProps, "event" | "eventLog" | "causality"> & {
    readonly title?: string | undefined;
    /** Replaces the event's own sentence. */
    readonly sentence?: string | undefined;
  },
) {
  const { event, eventLog, title } = props;
  const mismatch = event.clock === null ? null : props.causality.mismatch(event.id);
  return (
    <header>
      <h2>
        {failureOf(event) !== null && <FailedSign />}
        {title ?? (
          <>
            <Sign op={event.op} size="1.05em" /> {shortName(event, eventLog, event.key)}
            <span className={styles["type"]}>
              {!readerOf(eventLog).seesInside
                ? event.type.replace("receive", "delivered")
                : event.op === event.name || isWritten(event)
                  ? event.type
                  : `${event.op}, ${event.type}`}
            </span>
          </>
        )}
      </h2>
      <p>
        <WholeNames text={props.sentence ?? sentenceOf(event, eventLog)} />
      </p>
      {mismatch !== null && <p className={styles["warning"]}>{mismatch.sentence}</p>}
    </header>
  );
}

/** Everything that is recorded about one event: its place, the node's own clock, its causes and its effects. */
export function EventDetails(props: EventInspectorProps) {
  const { event, eventLog, onSelectKey, onSelectNode } = props;
  const faults = faultsAt(eventLog, event);
  const details = Object.entries(withoutExplanation(event).detail ?? {}).filter(
    ([name]) => !isImportNote(name) || (name === "for" && !isWritten(event)),
  );
  const inLab = event.op === "lab";
  return (
    <>
      <dl className={styles["facts"]}>
        <Fact name="Event">{event.id}</Fact>
        <Fact name="Node">
          {inLab ? (
            "the lab"
          ) : (
            <Link onClick={() => onSelectNode(event.node)}>{laneName(eventLog, event.node)}</Link>
          )}
        </Fact>
        {isTimed(eventLog, event) && (
          <Fact name="Time">
            {elapsed(event.at - eventLog.first, 0.001)}{" "}
            <span className={styles["quiet"]}>{timeOfDay(event.at)}</span>
          </Fact>
        )}
        {!isWritten(event) && (
          <Fact name="Faults">
            {faults.length === 0
              ? "none in force"
              : faults.map((fault, index) => <div key={index}>{fault}</div>)}
          </Fact>
        )}
        {!inLab && (
          <Fact name="Sequence">
            number {groupedCount(event.seq)} of its node since{" "}
            {livesOf(eventLog, event) === 1 ? "its first start" : `start ${livesOf(eventLog, event)}`}
          </Fact>
        )}
        {event.key !== undefined && (
          <Fact name="Key">
            {readerOf(eventLog).seesInside ? (
              <Link onClick={() => onSelectKey(event.key!)}>{event.key}</Link>
            ) : (
              event.key
            )}
          </Fact>
        )}
        {event.request !== undefined && (
          <Fact name={traceOf(event) === null ? "Request" : "Trace"}>
            <code>{event.request}</code>
          </Fact>
        )}
      </dl>
      {props.hidesClock !== true && <Clocks {...props} />}
      <Message {...props} />
      {!inLab && <Relations {...props} />}
      {event.name !== "step" && details.length > 0 && (
        <Section title="Detail">
          <dl className={styles["facts"]}>
            {details.map(([name, value]) => (
              <Fact key={name} name={name}>
                <code>
                  {shortened(
                    withActorLabels(eventLog, typeof value === "string" ? value : JSON.stringify(value)),
                  )}
                </code>
              </Fact>
            ))}
          </dl>
        </Section>
      )}
    </>
  );
}

/** Events before and after the event. The lab's own actions have none, because no message leads to them. */
function Relations(props: EventInspectorProps) {
  const { event, causality } = props;
  const counts = (props.cones ?? causality).counts(event.id);
  // The lab cannot see what has caused an event of a real server.
  const { seesInside } = readerOf(props.eventLog);
  return (
    <>
      {seesInside && (
        <>
          <Links
            title="Caused by"
            ids={causality.causes(event.id)}
            empty="Nothing: no recorded event led to it."
            {...props}
          />
          <Links title="Led to" ids={causality.effects(event.id)} empty="Nothing yet." {...props} />
        </>
      )}
      <Section title="What it could have known">
        <ul className={styles["counts"]}>
          <li data-side="past">
            <b>{counts.past.toLocaleString("en")}</b> before it: it could have known them
          </li>
          <li data-side="future">
            <b>{counts.future.toLocaleString("en")}</b> after it: they could have known it
          </li>
          <li data-side="concurrent">
            <b>{counts.concurrent.toLocaleString("en")}</b>{" "}
            {lacksMessages(props.eventLog)
              ? "in no known order: the log has no messages"
              : "concurrent: neither could have known the other"}
          </li>
        </ul>
        {!seesInside && <p className={styles["quiet"]}>{coneCaveat(props.eventLog)}</p>}
        {conesWithGaps(props.eventLog, event).length > 0 && (
          <p className={styles["quiet"]}>
            These numbers may be inexact: a recording gap may hide messages that order more events.
          </p>
        )}
      </Section>
    </>
  );
}

const shownCharsMax = 2_000;

/** Long text is shortened. The "start" event of a node lists all its keys. */
const shortened = (text: string) =>
  text.length > shownCharsMax ? `${text.slice(0, shownCharsMax)} … (${text.length} characters)` : text;

function Clocks({ event, eventLog, causality }: EventInspectorProps) {
  if (event.clock === null) {
    if (event.op === "lab" || isWritten(event) || !readerOf(eventLog).seesInside) return null;
    return (
      <Section title={clockWords.node.title}>
        <p className={styles["quiet"]}>
          {event.type === "lost"
            ? "None: this happened in the network, so no node gave it a timestamp."
            : "This event was recorded without a clock."}
        </p>
      </Section>
    );
  }
  const lane = eventLog.lane(event.node);
  const before = lane[lane.indexOf(event) - 1]?.clock ?? null;
  const truth = causality.truth(event.id);
  const mismatch = causality.mismatch(event.id);
  const differs = compare(event.clock, truth) !== "equal";
  return (
    <Section title={clockWords.node.title}>
      <p className={styles["clock"]}>
        <ClockLabel clock={event.clock} before={before} lanes={eventLog.lanes} />
      </p>
      <p className={styles["quiet"]}>
        in the order {eventLog.lanes.map((node) => laneName(eventLog, node)).join(", ")}; bold is what this
        event changed
      </p>
      {differs && (
        <>
          <p className={styles["clock"]}>
            <ClockLabel clock={truth} before={null} lanes={eventLog.lanes} />
          </p>
          <p className={styles["quiet"]}>
            {mismatch === null
              ? "recorded events in its true past; nodes may skip counter values, so the numbers need not be the same"
              : "recorded events in its true past"}
          </p>
        </>
      )}
    </Section>
  );
}

function Message({ event, eventLog, onSelectEvent }: EventInspectorProps) {
  if (event.message === undefined) return null;
  const send = eventLog.send(event.message);
  const receives = eventLog.receives(event.message);
  const lost = eventLog.lost(event.message);
  const hidden = hiddenEnd(eventLog, event);
  const [arrived, at] = readerOf(eventLog).seesInside ? ["Received", "by"] : ["Delivered", "to"];
  const time = (end: RecordedEvent) =>
    isTimed(eventLog, end) ? elapsed(end.at - eventLog.first, 0.001) : "";
  return (
    <Section title="Message">
      <dl className={styles["facts"]}>
        {!isWritten(event) && (
          <Fact name="Kind">
            <code>{event.name}</code>
          </Fact>
        )}
        <Fact name="Sent">
          {send === undefined ? (
            (hidden ?? "not recorded")
          ) : (
            <Link onClick={() => onSelectEvent(send.id)}>
              {time(send)} by {laneName(eventLog, send.node)}
            </Link>
          )}
        </Fact>
        {receives.map((receive, index) => (
          <Fact key={receive.id} name={index === 0 ? arrived : "Again"}>
            <Link onClick={() => onSelectEvent(receive.id)}>
              {time(receive)} {at} {laneName(eventLog, receive.node)}
            </Link>
            {send !== undefined &&
              isTimed(eventLog, send, receive) &&
              ` after ${duration(receive.at - send.at)}`}
          </Fact>
        ))}
        {lost !== undefined && (
          <Fact name="Lost">
            <Link onClick={() => onSelectEvent(lost.id)}>{time(lost) || "in flight"}</Link>: {reasonOf(lost)}
          </Fact>
        )}
        {receives.length === 0 && lost === undefined && (
          <Fact name={arrived}>{hidden === null ? "no arrival is recorded" : `perhaps ${hidden}`}</Fact>
        )}
      </dl>
    </Section>
  );
}

interface LinksProps extends EventInspectorProps {
  readonly title: string;
  readonly ids: readonly number[];
  readonly empty: string;
}

function Links({ title, ids, empty, event, eventLog, onSelectEvent }: LinksProps) {
  const events = ids.map((id) => eventLog.event(id)).filter((found) => found !== undefined);
  return (
    <Section title={title}>
      {events.length === 0 && <p className={styles["quiet"]}>{empty}</p>}
      <ul className={styles["links"]}>
        {events.map((other) => (
          <li key={other.id}>
            <Link onClick={() => onSelectEvent(other.id)}>
              <Sign op={other.op} /> {laneName(eventLog, other.node)} {shortName(other, eventLog)}
            </Link>{" "}
            {isTimed(eventLog, event, other) && (
              <span className={styles["quiet"]}>{distance(event, other)}</span>
            )}
          </li>
        ))}
      </ul>
    </Section>
  );
}

function distance(event: RecordedEvent, other: RecordedEvent): string {
  const gap = other.at - event.at;
  if (gap === 0) return "at the same moment";
  return gap < 0 ? `${duration(-gap)} before` : `${duration(gap)} after`;
}

/** The number of the life of its node that the event belongs to, from 1. */
function livesOf(eventLog: EventLog, event: RecordedEvent): number {
  let count = 0;
  let life: number | null = null;
  for (const other of eventLog.lane(event.node)) {
    if (other.life !== life) count += 1;
    life = other.life;
    if (other.life === event.life) break;
  }
  return count;
}
