import type { RequestId } from "../../shared/ids.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { messageFlowOf } from "../../shared/trace/clients/requests.ts";
import { awaitedBy } from "../../shared/trace/clients/awaited.ts";
import { handPeriod, passedMs } from "../../shared/trace/hand.ts";
import { duration } from "../base/format.ts";
import { kinds } from "../base/kind-views.ts";
import { describeOutcome, type Way, wayOfSteps } from "../base/request-way.ts";
import { selectEvent } from "../base/store.ts";
import { cx } from "../base/ui/cx.ts";
import { Section } from "../base/ui/event-parts.tsx";
import styles from "./request-flow.module.css";

function wayOf(eventLog: EventLog, request: RequestId): Way | null {
  const own = kinds.map((each) => each.requestWay?.(eventLog, request)).find((way) => way !== undefined);
  if (own !== undefined) return own;
  const flow = messageFlowOf(eventLog, request);
  return flow && wayOfSteps(eventLog, flow, "Its messages", describeOutcome(flow));
}

/** By hand, an open request says what it waits for, and an answered one how little of its time the nodes have felt. */
function summaryOf(eventLog: EventLog, request: RequestId, { summary }: Way): string {
  const { began, reply } = messageFlowOf(eventLog, request)!;
  if (reply === undefined) return awaitedBy(eventLog, began, null)?.sentences ?? summary;
  if (handPeriod(eventLog, began, reply) === undefined) return summary;
  const passed = passedMs(eventLog, began.at, reply.at);
  return `${summary} Messages were delivered by hand, so ${passed < 1 ? "no time" : duration(passed)} passed for the nodes.`;
}

/** A request and its parts: one line for each node that was asked, on a common time scale. */
export function RequestFlowSection(props: {
  readonly eventLog: EventLog;
  readonly request: RequestId;
  readonly selected: number;
}) {
  const way = wayOf(props.eventLog, props.request);
  if (way === null) return null;
  const start = way.lines[0]!.from;
  const length = Math.max(way.end - start, 1e-3);
  const x = (at: number | null) =>
    `${(Math.min(1, Math.max(0, ((at ?? Infinity) - start) / length)) * 100).toFixed(2)}%`;
  return (
    <Section title="The whole request">
      <p>{summaryOf(props.eventLog, props.request, way)}</p>
      <ol className={styles["legs"]} aria-label={way.label}>
        {way.lines.map(({ label, fate, said, from, to, events }) => (
          <li key={`${label} ${Math.min(...events)}`}>
            <button
              type="button"
              className={cx(
                styles["leg"],
                styles[fate],
                events.includes(props.selected) && styles["selected"],
              )}
              onClick={() => selectEvent(events[0]!)}
            >
              <span className={styles["text"]}>{label}</span>
              <span className={styles["said"]}>{said}</span>
              <svg className={styles["bar"]} aria-hidden>
                <line className={styles["rail"]} x1="0" x2="100%" y1="50%" y2="50%" />
                <line className={styles["way"]} x1={x(from)} x2={x(to)} y1="50%" y2="50%" />
                <circle className={styles["end"]} cx={x(to)} cy="50%" r="3" />
              </svg>
            </button>
          </li>
        ))}
      </ol>
    </Section>
  );
}
