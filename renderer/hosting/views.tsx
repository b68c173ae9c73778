/** The views of programs and real servers: the latest requests with their answers, and the output. A row selects its event. */
import { MessagesSquare, SquareTerminal } from "lucide-react";
import type { ReactNode } from "react";
import type { NodeId } from "../../shared/ids.ts";
import { messageOfLine, structuredLine } from "../../shared/text/log-line.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { describeTime } from "../../shared/trace/imported/times.ts";
import { detailOf } from "../../shared/events/typed.ts";
import { useNodeColours } from "../base/colours.ts";
import { useKind } from "../base/kind-views.ts";
import { selectEvent, useLab } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { Section } from "../base/ui/event-parts.tsx";
import inspector from "../base/ui/inspector.module.css";
import { useScrollFocus } from "../base/ui/use-scroll-focus.ts";
import { useAtCursor, useSteadyModel } from "../base/use-steady-model.ts";
import { requestKinds } from "./actions.ts";
import { latestExchanges, latestLines } from "./latest.ts";
import styles from "./lab.module.css";

interface ViewProps {
  readonly isLarge?: boolean;
}

const everyMs = 250;
const alarming = /^(warn|err|crit|fatal|d?panic)/;
const rowsOf = (isLarge: boolean) => (isLarge ? 200 : 12);

function Row(props: {
  readonly event: RecordedEvent;
  readonly isLarge: boolean;
  readonly children: ReactNode;
}) {
  const { event, isLarge } = props;
  const eventLog = useLab((state) => state.eventLog);
  const colourOf = useNodeColours();
  return (
    <li>
      {/* The enlarged view is for the keyboard: these rows change too fast to keep its focus. */}
      <button
        type="button"
        className={styles["row"]}
        tabIndex={isLarge ? 0 : -1}
        onClick={() => selectEvent(event.id)}
      >
        {isLarge && <time>{describeTime(eventLog, event)}</time>}
        <i style={{ background: colourOf(event.node).strong }} />
        <b>{event.node}</b>
        {props.children}
      </button>
    </li>
  );
}

function NoRequests() {
  const own = useKind().hosting?.withoutRequests;
  const takesNone = useLab(({ mode, lab }) => mode.kind === "live" && requestKinds(lab).length === 0);
  if (takesNone && own !== undefined) return own;
  return <EmptyState icon={MessagesSquare} title="Client requests appear here, with their responses" />;
}

export function RequestsView({ isLarge = false }: ViewProps) {
  const box = useScrollFocus<HTMLDivElement>();
  const { requestText, answerText } = useKind().hosting ?? {};
  const exchanges = useAtCursor(
    ({ eventLog, cursor }) => latestExchanges(eventLog, cursor, rowsOf(isLarge)),
    [useSteadyModel(everyMs), isLarge],
  );
  return (
    <div ref={box} className={styles["list"]} data-large={isLarge}>
      {exchanges.length === 0 && <NoRequests />}
      <ol>
        {exchanges.map(({ request, reply }) => (
          <Row key={request.id} event={request} isLarge={isLarge}>
            <span className={styles["asked"]}>{requestText?.(request)}</span>
            <span
              className={styles["answered"]}
              data-outcome={
                reply === undefined ? "awaited" : detailOf(reply, "reply").ok === true ? "ok" : "failed"
              }
            >
              {reply === undefined ? "waiting…" : answerText?.(reply)}
            </span>
          </Row>
        ))}
      </ol>
    </div>
  );
}

const useSelectedNode = () =>
  useLab(({ selection }) => (selection?.kind === "node" ? selection.node : undefined));

export function OutputSubtitle() {
  const node = useSelectedNode();
  return node !== undefined && `of ${node}`;
}

/** The output of the selected node, or else of all. `whileEmpty` says what will appear. */
export function OutputView({ isLarge = false, whileEmpty }: ViewProps & { readonly whileEmpty: string }) {
  const box = useScrollFocus<HTMLDivElement>();
  const node = useSelectedNode();
  const lines = useAtCursor(
    ({ eventLog, cursor }) => latestLines(eventLog, node, cursor, rowsOf(isLarge)),
    [useSteadyModel(everyMs), isLarge, node],
  );
  return (
    <div ref={box} className={styles["list"]} data-large={isLarge} data-from-end={lines.length > 0}>
      {lines.length === 0 && <EmptyState icon={SquareTerminal} title={whileEmpty} />}
      <ol>
        {lines.map(({ key, event, text: line }) => (
          <Row key={key} event={event} isLarge={isLarge}>
            <Line line={line} event={event} namesProcess={isLarge} />
          </Row>
        ))}
      </ol>
    </div>
  );
}

/**
 * Of a server's line, only the level and the message are shown. The inspector of its row has the rest. The
 * part that the system file has chosen as a note stands out.
 */
function Line(props: {
  readonly line: string;
  readonly event: RecordedEvent;
  readonly namesProcess: boolean;
}) {
  const { event } = props;
  const { note = "", process } = detailOf(event, "log");
  const structured = process === undefined ? null : structuredLine(props.line);
  const line = process === undefined ? props.line : messageOfLine(props.line);
  const start = note === "" ? -1 : line.indexOf(note);
  return (
    <code data-of-server={process !== undefined}>
      {props.namesProcess && process !== undefined && <b>{process} </b>}
      {structured?.level != null && (
        <span className={styles["level"]} data-alarming={alarming.test(structured.level)}>
          {structured.level}{" "}
        </span>
      )}
      {start < 0 ? (
        line
      ) : (
        <>
          {line.slice(0, start)}
          <mark>{note}</mark>
          {line.slice(start + note.length)}
        </>
      )}
    </code>
  );
}

const linesOfNode = 8;

/** For the inspector of a node. */
export function LatestOutput({ title, node }: { readonly title: string; readonly node: NodeId }) {
  const lines = useAtCursor(
    ({ eventLog, cursor }) => latestLines(eventLog, node, cursor, linesOfNode),
    [useSteadyModel(everyMs), node],
  );
  return (
    <Section title={title}>
      {lines.length === 0 ? (
        <p className={inspector["quiet"]}>Nothing.</p>
      ) : (
        <pre className={styles["stderr"]}>{lines.map((line) => line.text).join("\n")}</pre>
      )}
    </Section>
  );
}
