/** An event of real servers in the inspector: all that was recorded of it, and what the lab does not know about it. */
import { structuredLine } from "../../../shared/text/log-line.ts";
import { bands } from "../../../shared/trace/faults/bands.ts";
import { clientOf } from "../../../shared/trace/clients/clients.ts";
import { labLane } from "../../../shared/events/event.ts";
import { heldAmount, heldBy } from "../../../shared/kinds/system/trace/held.ts";
import { caveatOf } from "../../../shared/kinds/system/trace/sentences.ts";
import { serverOf } from "../../../shared/kinds/system/trace/session.ts";
import { detailOf } from "../../../shared/events/typed.ts";
import { plural } from "../../base/format.ts";
import type { EventProps } from "../../base/kind-views.ts";
import { Fact, Section } from "../../base/ui/event-parts.tsx";
import { Fold } from "../../base/ui/fold.tsx";
import styles from "../../base/ui/inspector.module.css";
import { EventList } from "../../inspector/event-list.tsx";
import { coneCaveat, isHeartbeat, isPlainLine } from "../../../shared/trace/outside.ts";

/** The lines that a node logged so near to an event are offered with it. */
const nearMs = 500;

function Held({ eventLog, event }: EventProps) {
  const faults = bands(eventLog).filter((band) => band.event === event.id || band.to === event.at);
  const [amount, sends] = [heldAmount(eventLog, faults), faults.flatMap((band) => heldBy(eventLog, band))];
  if (amount === null) return null;
  const messages = sends.filter((send) => !isHeartbeat(send));
  return (
    <>
      <p>
        The fault has held {amount}: {plural(sends.length - messages.length, "heartbeat")} and{" "}
        {plural(messages.length, "other message")}.
      </p>
      {messages.length > 0 && <EventList title="Held messages" events={messages} />}
    </>
  );
}

function Logged({ event }: Pick<EventProps, "event">) {
  const { text = "", process = "the server", more = 0 } = detailOf(event, "log");
  const raw = <pre className={styles["printed"]}>{text}</pre>;
  const line = structuredLine(text);
  return (
    <Section title={`Output of ${process}`}>
      {line === null ? (
        raw
      ) : (
        <>
          <pre className={styles["printed"]}>
            {[...(line.level === null ? [] : [["level", line.level]]), ...line.fields]
              .map((field) => field.join(": "))
              .join("\n")}
          </pre>
          <Fold title="Raw text">{raw}</Fold>
        </>
      )}
      {more > 0 && <p className={styles["quiet"]}>Not recorded: {plural(more, "more line")}.</p>}
    </Section>
  );
}

export function SystemFacts({ eventLog, event }: EventProps) {
  if (event.node === labLane) return <Held eventLog={eventLog} event={event} />;
  const { node, name, at, message, request } = event;
  const { port } = detailOf(message && eventLog.send(message), "send");
  const lines = eventLog
    .lane(node)
    .slice(...eventLog.span(node, at - nearMs, at + nearMs))
    .filter((line) => isPlainLine(line) && line !== event);
  return (
    <>
      {name === "log" && <Logged event={event} />}
      {(port !== undefined || request !== undefined) && (
        <dl className={styles["facts"]}>
          {port !== undefined && <Fact name="Port">{port}</Fact>}
          {request !== undefined && <Fact name="Client">{clientOf(event)}</Fact>}
          {request !== undefined && <Fact name="Served by">{serverOf(eventLog, event)}</Fact>}
        </dl>
      )}
      <p className={styles["quiet"]}>{caveatOf(event)}</p>
      <p className={styles["quiet"]}>{coneCaveat(eventLog)}</p>
      {lines.length > 0 && <EventList title={`What ${node} logged around this time`} events={lines} />}
    </>
  );
}
