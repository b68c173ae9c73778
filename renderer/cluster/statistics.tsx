import { ChartNoAxesColumn } from "lucide-react";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { useFeature } from "../base/features.ts";
import { plural } from "../base/format.ts";
import { labStore } from "../base/store.ts";
import { cx } from "../base/ui/cx.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { TableHead } from "../base/ui/table-head.tsx";
import { shortCount } from "./describe-link.ts";
import { type Rates, ratesOf } from "./rates.ts";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import { Sign } from "../base/ui/sign.tsx";
import styles from "./statistics.module.css";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { ConditionsNote } from "../base/conditions-note.tsx";

const windowMs = 30_000;

export function Statistics() {
  const model = useSteadyModel(500);
  const hasSiblings = useFeature("dots");
  const { eventLog } = labStore.getState();
  if (eventLog.size === 0) return <EmptyState icon={ChartNoAxesColumn} title="Messages appear here" />;
  const to = Math.floor(model.at / 1000) * 1000;
  const from = Math.max(to - windowMs, Math.floor(eventLog.first / 1000) * 1000);
  const rates = ratesOf(eventsBetween(eventLog, from, to), from, to);
  return (
    <ScrollPart className={styles["panel"]} label="Statistics">
      <p className={styles["span"]}>
        The last {Math.max(1, Math.round((to - from) / 1000))} whole seconds: {shortCount(rates.events)}{" "}
        events
        {hasSiblings &&
          `, ${plural(rates.conflicts, "conflict")} noticed, ${plural(model.conflicts.size, "key")} with siblings`}
      </p>
      <ConditionsNote from={from} to={to} />
      <div className={styles["cards"]}>
        <Messages rates={rates} />
        <Nodes rates={rates} />
      </div>
    </ScrollPart>
  );
}

function* eventsBetween(eventLog: EventLog, from: number, to: number): Generator<RecordedEvent> {
  for (const node of [labLane, ...eventLog.lanes]) {
    const [start, end] = eventLog.span(node, from, to);
    const lane = eventLog.lane(node);
    for (let index = start; index < end; index++) yield lane[index]!;
  }
}

const perSecond = (value: number) => `${value < 10 ? value.toFixed(1) : Math.round(value)}/s`;

function Messages({ rates }: { readonly rates: Rates }) {
  const most = rates.messages[0]?.perSecond ?? 0;
  return (
    <ScrollPart className={styles["card"]} label="Messages by kind">
      <h3>Messages sent</h3>
      {rates.messages.length === 0 && <p className={styles["none"]}>No messages in this period.</p>}
      <ul className={styles["messages"]}>
        {rates.messages.map(({ name, op, perSecond: rate, lost }) => (
          <li key={name}>
            <span className={styles["name"]}>
              <Sign op={op} /> {name}
            </span>
            <svg aria-hidden>
              <rect
                fill={`var(--lc-${op})`}
                height="100%"
                width={`${most === 0 ? 0 : (rate / most) * 100}%`}
                rx="2"
              />
            </svg>
            <span className={styles["rate"]}>{perSecond(rate)}</span>
            <span className={cx(styles["lost"], lost > 0 && styles["bad"])}>
              {lost > 0 ? `✕ ${shortCount(lost)} lost` : ""}
            </span>
          </li>
        ))}
      </ul>
    </ScrollPart>
  );
}

function Nodes({ rates }: { readonly rates: Rates }) {
  return (
    <ScrollPart className={styles["card"]} label="By node">
      <h3>By node</h3>
      <table className={styles["numbers"]}>
        <TableHead corner="Node" titles={["events", "sent", "received", "lost"]} />
        <tbody>
          {rates.nodes.map((node) => (
            <tr key={node.node}>
              <th scope="row">{node.node}</th>
              <td>{perSecond(node.perSecond)}</td>
              <td>{shortCount(node.sent)}</td>
              <td>{shortCount(node.received)}</td>
              <td className={cx(node.lost > 0 && styles["bad"])}>{shortCount(node.lost)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </ScrollPart>
  );
}
