import { CircleCheck, CircleX, Hourglass, LocateFixed, TriangleAlert } from "lucide-react";
import type { DataAnswer } from "../../shared/contract/contract.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button, IconButton } from "../base/ui/button.tsx";
import { cx } from "../base/ui/cx.ts";
import { consequence, contextText, type Operation, headline, isMerged, replicaMarks } from "./answers.ts";
import { Sign } from "../base/ui/sign.tsx";
import styles from "./data.module.css";
import { ownOperations, requestEventOf, useData } from "./operations.ts";
import { sendRequest } from "./requests.ts";
import { Fact } from "../base/ui/event-parts.tsx";
import { sentBack } from "./memory.ts";
import { DotLabels } from "../base/ui/dot-labels.tsx";

/** A client's requests with their full answers, the newest first. */
export function AnswerList({
  operations,
  node,
}: {
  readonly operations: readonly Operation[];
  readonly node: string;
}) {
  return (
    <section className={styles["answers"]} aria-label="Responses" aria-live="polite">
      {operations.length === 0 && (
        <p className={styles["hint"]}>
          Responses appear here, with the replicas that took part. Write a value, then follow it on the
          timeline.
        </p>
      )}
      <ol>
        {operations.map((operation, index) => (
          <Answer key={operation.number} operation={operation} node={node} isNewest={index === 0} />
        ))}
      </ol>
    </section>
  );
}

export function Answer(props: {
  readonly operation: Operation;
  readonly node: string;
  readonly isNewest: boolean;
}) {
  const { operation, isNewest } = props;
  const { op, key, value, answer, failure } = operation;
  const Icon =
    failure !== null ? CircleX : answer === null ? Hourglass : isShort(answer) ? TriangleAlert : CircleCheck;
  const tone = failure !== null ? "failed" : answer !== null && isShort(answer) ? "short" : "ok";
  return (
    <li className={cx(styles["answer"], isNewest && styles["newest"])}>
      <div className={styles["asked"]}>
        <Sign op={op} />
        <b>{opLabels[op]}</b> <code>{key}</code>
        {value !== null && <span className={styles["value"]}>{value === "" ? "(empty)" : value}</span>}
        <span className={styles["through"]}>through {operation.node}</span>
        <IconButton
          icon={LocateFixed}
          label="Show the request on the timeline"
          onClick={() => showRequest(operation)}
        />
      </div>
      <p className={cx(styles["headline"], styles[tone])}>
        <Icon aria-hidden className={styles["icon"]} /> {headline(operation)}
      </p>
      {failure !== null && <p className={styles["consequence"]}>{consequence(operation, failure)}</p>}
      {answer !== null && <Found operation={operation} answer={answer} node={props.node} />}
      {answer !== null && answer.replicas.length > 0 && isNewest && <Replicas answer={answer} />}
    </li>
  );
}

const opLabels = { put: "Write", get: "Read", delete: "Delete" } as const;

const isShort = (answer: DataAnswer) => answer.failed.length > 0;

/** Writes with the context of an answer. A cluster that continues from the past has given that answer again. */
function keep({ number, key, answer }: Operation, value: string, node: string): void {
  const place = ownOperations(useData.getState()).findIndex((each) => each.number === number);
  void sendRequest("put", node, key, () => ({
    value,
    context: sentBack(ownOperations(useData.getState())[place]?.answer ?? answer!),
  }));
}

function ContextText({ context }: Pick<DataAnswer, "context">) {
  const eventLog = useLab((state) => state.eventLog);
  return contextText(eventLog, context);
}

/** The values that a read found. Each sibling has a button that ends the conflict with this value. */
function Found(props: { readonly operation: Operation; readonly answer: DataAnswer; readonly node: string }) {
  const { operation, answer } = props;
  const isLive = useLab((state) => state.mode.kind === "live");
  if (answer.values.length === 0 || (operation.op === "put" && answer.values.length === 1)) return null;
  const isOther =
    answer.shown !== undefined && answer.shown.join() !== answer.values.map((each) => each.value).join();
  if (answer.shown !== undefined && (isOther || isMerged(answer)))
    return <Shown values={answer.shown} error={answer.mergeError ?? null} />;
  const isConflict = answer.values.length > 1;
  return (
    <ul className={styles["values"]} aria-label={isConflict ? "Siblings" : "Value"}>
      {answer.values.map(({ value, dot }) => (
        <li key={dot}>
          <span className={styles["value"]}>{value === "" ? "(empty)" : value}</span>
          {dot !== "" && (
            <span className={styles["dot"]}>
              written at <DotLabels dots={[dot]} />
            </span>
          )}
          {isConflict && isLive && (
            <Button onClick={() => keep(operation, value, props.node)}>Keep this one</Button>
          )}
        </li>
      ))}
      {isConflict && (
        <li className={styles["hint"]}>
          Concurrent: neither write had seen the other. Writing with this context (
          <ContextText context={answer.context} />) replaces them all.
        </li>
      )}
    </ul>
  );
}

/** The value that the key's conflict strategy makes of the versions. */
function Shown({ values, error }: { readonly values: readonly string[]; readonly error: string | null }) {
  return (
    <ul className={styles["values"]} aria-label="Value">
      {values.map((value) => (
        <li key={value}>
          <span className={styles["value"]}>{value === "" ? "(empty)" : value}</span>
        </li>
      ))}
      {error !== null && <li className={styles["consequence"]}>The merge function failed: {error}</li>}
    </ul>
  );
}

const markLabels = { ok: "✓", failed: "✕ failed", pending: "… not waited for" } as const;

function Replicas({ answer }: { readonly answer: DataAnswer }) {
  const { raft } = answer;
  if (raft !== undefined)
    return (
      <dl className={styles["facts"]}>
        <Fact name="Version">{raft.version === 0 ? "0, no value" : raft.version}</Fact>
        <Fact name="Leader">
          {answer.coordinator}, term {raft.term} of group {raft.group}
        </Fact>
        <Fact name="Voters">{answer.replicas.toSorted().join(", ")}</Fact>
      </dl>
    );
  return (
    <dl className={styles["facts"]}>
      <Fact name="Replicas">
        {replicaMarks(answer).map(({ node, mark }) => (
          <span key={node} className={cx(styles["replica"], styles[mark])}>
            {node} {markLabels[mark]}
          </span>
        ))}
      </Fact>
      <Fact name="Coordinator">{answer.coordinator}</Fact>
      <Fact name="Context">
        <code>
          <ContextText context={answer.context} />
        </code>
      </Fact>
    </dl>
  );
}

function showRequest(operation: Operation): void {
  const { eventLog, select } = labStore.getState();
  const event = requestEventOf(eventLog, operation);
  select(event === undefined ? { kind: "key", key: operation.key } : { kind: "event", id: event });
}
