/** A step of a program in the inspector: the body of its message, what it logged, and what it sent. All of it is text. */
import { stepOf } from "../../../shared/trace/steps.ts";
import { operationOf } from "../../../shared/trace/clients/clients.ts";
import { labLane, type RecordedEvent } from "../../../shared/events/event.ts";
import { readableBody, sentText } from "../../../shared/kinds/program/trace/words.ts";
import { detailOf, isLocal } from "../../../shared/events/typed.ts";
import { groupedCount, plural } from "../../base/format.ts";
import type { EventProps } from "../../base/kind-views.ts";
import { Section } from "../../base/ui/event-parts.tsx";
import inspector from "../../base/ui/inspector.module.css";
import { Sent } from "../../inspector/sent.tsx";

function Body({ title, of }: { readonly title: string; readonly of: RecordedEvent | undefined }) {
  const { body, length } = detailOf(of, "send", "request", "reply");
  if (body === undefined) return null;
  return (
    <Section title={title}>
      <pre className={inspector["printed"]}>{readableBody(body)}</pre>
      {length !== undefined && (
        <p className={inspector["quiet"]}>
          Only the beginning of its {groupedCount(length)} characters is recorded.
        </p>
      )}
    </Section>
  );
}

function Logged({ logs }: { readonly logs: readonly RecordedEvent[] }) {
  if (logs.length === 0) return null;
  const more = logs.reduce((sum, log) => sum + (detailOf(log, "log").more ?? 0), 0);
  return (
    <Section title="Logged in this step">
      <pre className={inspector["printed"]}>
        {logs.map((log) => detailOf(log, "log").text?.trimEnd()).join("\n")}
      </pre>
      {more > 0 && <p className={inspector["quiet"]}>Not recorded: {plural(more, "more line")}.</p>}
    </Section>
  );
}

export function ProgramStep({ eventLog, event }: EventProps) {
  if (event.node === labLane) return null;
  const step = event.type === "lost" ? [] : stepOf(eventLog, event);
  const send = event.message && eventLog.send(event.message);
  const { asked, reply } = isLocal(event, "request", "reply") ? operationOf(eventLog, event) : {};
  const sends = step.filter((each) => each.type === "send" && each !== event);
  return (
    <>
      <Logged logs={step.filter((each) => isLocal(each, "log"))} />
      <Body title={`Body of ${event.name}`} of={send} />
      <Body title="The client's request" of={asked} />
      <Body title="The response" of={reply} />
      <Sent eventLog={eventLog} sends={sends} wordsOf={sentText} />
    </>
  );
}
