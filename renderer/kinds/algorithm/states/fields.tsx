/** The state of a node, and what one step did, as parts of the inspector. */
import type { NodeId } from "../../../../shared/ids.ts";
import { stepOf } from "../../../../shared/trace/steps.ts";
import { handlerOf } from "../../../../shared/kinds/algorithm/trace/sentences.ts";
import {
  type Field,
  fieldsBetween,
  nodeAt,
  snapshotAfter,
  snapshotBefore,
} from "../../../../shared/kinds/algorithm/trace/states.ts";
import { type Detail, labLane, type RecordedEvent } from "../../../../shared/events/event.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import { detailOf, isLocal } from "../../../../shared/events/typed.ts";
import { plural } from "../../../base/format.ts";
import type { EventProps } from "../../../base/kind-views.ts";
import { Aloud } from "../../../base/ui/aloud.tsx";
import { Fact, Section } from "../../../base/ui/event-parts.tsx";
import { Fold } from "../../../base/ui/fold.tsx";
import inspector from "../../../base/ui/inspector.module.css";
import { Sent } from "../../../inspector/sent.tsx";
import { LabelChip, Value } from "./parts.tsx";
import styles from "./states.module.css";
import { useMoment } from "../../../base/use-moment.ts";

/** A list is cut after so many rows, because a step may rewrite a whole log. */
const rowsMax = 40;

function Rows({ fields }: { readonly fields: readonly Field[] }) {
  return (
    <>
      <dl className={inspector["fields"]}>
        {fields.slice(0, rowsMax).map(({ path, before, after, isChanged }, index) => (
          <Fact key={index} name={path}>
            {isChanged && (
              <span className={styles["before"]}>
                <Value of={before} /> <span aria-hidden>→ </span>
                <Aloud>became </Aloud>
              </span>
            )}
            <span className={isChanged ? styles["after"] : undefined}>
              <Value of={after} />
            </span>
          </Fact>
        ))}
      </dl>
      {fields.length > rowsMax && <p className={inspector["quiet"]}>And {fields.length - rowsMax} more.</p>}
    </>
  );
}

function Values({ title, of }: { readonly title: string; readonly of: Detail }) {
  return (
    Object.keys(of).length > 0 && (
      <Section title={title}>
        <Rows fields={fieldsBetween(of, of)} />
      </Section>
    )
  );
}

export function NodeState({ node }: { readonly node: NodeId }) {
  const { eventLog, upTo } = useMoment();
  const { label, isDown, snapshot } = nodeAt(eventLog, node, upTo);
  if (snapshot === null) return null;
  return (
    <>
      {(label !== "" || snapshot.isTraitor) && (
        <p className={styles["head"]}>
          {label !== "" && <LabelChip label={label} />}
          {snapshot.isTraitor && <span className={styles["alarm"]}>traitor</span>}
        </p>
      )}
      {!isDown && <Values title="State" of={snapshot.state} />}
      <Values title={isDown ? "Disk, as last saved" : "Disk"} of={snapshot.disk} />
    </>
  );
}

/** The fields of state and disk after a step. Before a node's first step, nothing is known to compare with. */
function fieldsOf(eventLog: EventLog, step: readonly RecordedEvent[]): Field[] {
  const after = snapshotAfter(eventLog, step.at(-1)!);
  if (after === null) return [];
  const before = (step.includes(after.event) ? snapshotBefore(eventLog, after) : null) ?? after;
  const ofDisk = fieldsBetween(before.disk, after.disk).map((field) => ({
    ...field,
    path: `disk.${field.path}`,
  }));
  return [...fieldsBetween(before.state, after.state), ...ofDisk];
}

/** The step that an event belongs to: what began it, the handler that ran, and what that changed and sent. */
export function StepFacts({ eventLog, event }: EventProps) {
  if (event.node === labLane) return null;
  if (event.type === "lost")
    return <Values title={`Body of ${event.name}`} of={eventLog.send(event.message!)?.detail ?? {}} />;
  const step = stepOf(eventLog, event);
  const [handler, fields] = [handlerOf(step), fieldsOf(eventLog, step)];
  const message = event.type === "send" ? event : step[0]!;
  if (handler === null) return null;
  const { changed = [], unchanged = [] } = Object.groupBy(fields, ({ isChanged }) =>
    isChanged ? "changed" : "unchanged",
  );
  return (
    <>
      {message.type !== "local" && <Values title={`Body of ${message.name}`} of={message.detail ?? {}} />}
      <section>
        <h3>
          The handler <code className={styles["value"]}>{handler}</code> changed{" "}
          {changed.length === 0 && "nothing"}
        </h3>
        {changed.length > 0 && <Rows fields={changed} />}
      </section>
      <Printed events={step.filter((each) => isLocal(each, "print"))} />
      <Sent eventLog={eventLog} sends={step.filter(({ type }) => type === "send")} />
      {unchanged.length > 0 && (
        <Fold title={`${plural(unchanged.length, "field")} unchanged`}>
          <Rows fields={unchanged} />
        </Fold>
      )}
    </>
  );
}

function Printed({ events }: { readonly events: readonly RecordedEvent[] }) {
  if (events.length === 0) return null;
  return (
    <Section title="Printed">
      <dl className={inspector["fields"]}>
        {events.slice(0, rowsMax).map((event) => (
          <Fact key={event.id} name={`line ${detailOf(event, "print").line ?? "?"}`}>
            <Value of={detailOf(event, "print").text ?? ""} most={1_000} />
          </Fact>
        ))}
      </dl>
    </Section>
  );
}
