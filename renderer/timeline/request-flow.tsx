import type { RequestId } from "../../shared/ids.ts";
import { clusterIn, isStore } from "../../shared/trace/cluster.ts";
import { type Flow, type FlowStep, messageFlowOf } from "../../shared/trace/requests.ts";
import { flowOf, type Leg, type RequestFlow } from "../../shared/trace/store/flow.ts";
import type { History } from "../../shared/trace/history.ts";
import { cx } from "../base/ui/cx.ts";
import { Section } from "../base/ui/event-parts.tsx";
import {
  describeOutcome,
  fateOf,
  describeFate,
  describeFlow,
  describeLeg,
  stepFate,
  describeStrongFlow,
} from "./store/request-way.ts";
import styles from "./request-flow.module.css";
import { strongFlowOf } from "../../shared/trace/store/raft/flow.ts";

interface FlowProps {
  readonly history: History;
  readonly request: RequestId;
  readonly selected: number;
  readonly onSelectEvent: (id: number) => void;
}

/** A request and its parts: one line for each node that was asked, on a common time scale up to the reply. */
export function RequestFlowSection(props: FlowProps) {
  const { history, request } = props;
  if (!isStore(clusterIn(history))) {
    const flow = messageFlowOf(history, request);
    return flow && <Steps {...props} flow={flow} label="Its messages" summary={describeOutcome(flow)} />;
  }
  const flow = flowOf(history, request);
  if (flow !== null) return <Legs {...props} flow={flow} />;
  const strong = strongFlowOf(history, request);
  return (
    strong && (
      <Steps {...props} flow={strong} label="The way through Raft" summary={describeStrongFlow(strong)} />
    )
  );
}

function Legs({ history, flow, selected, onSelectEvent }: FlowProps & { readonly flow: RequestFlow }) {
  const scale = scaleOf(flow, flow.legs.map(endOf));
  const { own, coordinator, hints } = flow;
  const line = (leg: Leg) => (
    <Line
      key={leg.sent}
      label={describeLeg(leg)}
      fate={fateOf(leg)}
      said={describeFate(leg)}
      from={scale(leg.sentAt)}
      to={scale(endOf(leg))}
      isSelected={[leg.sent, leg.arrived, leg.stored, leg.answered, leg.lost, leg.refused].includes(selected)}
      onClick={() => onSelectEvent(leg.answered ?? leg.lost ?? leg.refused ?? leg.arrived ?? leg.sent)}
    />
  );
  return (
    <Section title="The whole request">
      <p>{describeFlow(flow)}</p>
      <ol className={styles["legs"]} aria-label="Who was asked">
        <Line
          label={`client to ${flow.node}`}
          fate="counted"
          said=""
          from={0}
          to={flow.reply === null ? 1 : scale(flow.reply.at)}
          isSelected={selected === flow.began.id}
          onClick={() => onSelectEvent(flow.began.id)}
        />
        {flow.legs.filter(({ kind }) => kind === "forward").map(line)}
        {own !== null && (
          <Line
            label={`own copy of ${coordinator}`}
            fate={own.counted ? "counted" : "late"}
            said="✓"
            from={scale(own.at)}
            to={scale(own.at)}
            isSelected={selected === own.event}
            onClick={() => onSelectEvent(own.event)}
          />
        )}
        {flow.legs.filter(({ kind }) => kind !== "forward").map(line)}
        {hints.map(({ holder, target, event }) => (
          <Line
            key={event}
            label={`${holder} keeps a hint for ${target}`}
            fate="late"
            said=""
            from={scale(history.event(event)?.at ?? flow.began.at)}
            to={scale(history.event(event)?.at ?? flow.began.at)}
            isSelected={selected === event}
            onClick={() => onSelectEvent(event)}
          />
        ))}
      </ol>
    </Section>
  );
}

function Steps(props: FlowProps & { readonly flow: Flow; readonly label: string; readonly summary: string }) {
  const { history, flow, selected, onSelectEvent } = props;
  const { began, reply, steps } = flow;
  const scale = scaleOf(
    flow,
    steps.map(({ first, last }) => (last ?? first).at),
  );
  const client: FlowStep = { label: `client to ${began.node}`, first: began, last: reply };
  return (
    <Section title="The whole request">
      <p>{props.summary}</p>
      <ol className={styles["legs"]} aria-label={props.label}>
        {[client, ...steps].map((step) => {
          const { label, first, last = first } = step;
          return (
            <Line
              key={first.id}
              label={label}
              {...stepFate(history, step)}
              {...(step === client && { said: "" })}
              from={scale(first.at)}
              to={scale(last.at)}
              isSelected={selected === first.id || selected === last.id}
              onClick={() => onSelectEvent(first.id)}
            />
          );
        })}
      </ol>
    </Section>
  );
}

const endOf = (leg: Leg) => leg.answeredAt ?? leg.arrivedAt ?? leg.sentAt;

/** Converts times to shares of the request's length. Messages after the reply are included in the length. */
function scaleOf({ began, reply }: RequestFlow | Flow, ends: readonly number[]): (at: number) => number {
  const end = Math.max(began.at, reply?.at ?? began.at, ...ends);
  const length = Math.max(end - began.at, 1e-3);
  return (at) => Math.min(1, Math.max(0, (at - began.at) / length));
}

const percent = (share: number) => `${(share * 100).toFixed(2)}%`;

function Line(props: {
  readonly label: string;
  readonly said: string;
  readonly fate: string;
  readonly from: number;
  readonly to: number;
  readonly isSelected: boolean;
  readonly onClick: () => void;
}) {
  const { label, said, fate, from, to, isSelected } = props;
  return (
    <li>
      <button
        type="button"
        className={cx(styles["leg"], styles[fate], isSelected && styles["selected"])}
        onClick={props.onClick}
      >
        <span className={styles["text"]}>{label}</span>
        <span className={styles["said"]}>{said}</span>
        <svg className={styles["bar"]} aria-hidden>
          <line className={styles["rail"]} x1="0" x2="100%" y1="50%" y2="50%" />
          <line className={styles["way"]} x1={percent(from)} x2={percent(to)} y1="50%" y2="50%" />
          <circle className={styles["end"]} cx={percent(to)} cy="50%" r="3" />
        </svg>
      </button>
    </li>
  );
}
