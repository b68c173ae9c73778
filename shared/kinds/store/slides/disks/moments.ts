/** The moments of one key in a run: writes, copies, replies, faults and starts, each in a column of the figure. */
import type { Key, NodeId } from "../../../../ids.ts";
import { stepOf } from "../../../../trace/steps.ts";
import { keyPast } from "../../trace/replicas/key-history.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { detailOf } from "../../../../events/typed.ts";
import { isExit, isUnexpectedExit } from "../../../../trace/faults/processes.ts";
import { lifetimesOf } from "../../../../trace/faults/intervals.ts";
import { diskFaultAt } from "../../../../explain/causes/acts.ts";

/** The ways in which a process ends. After "failed flush", it has ended itself. */
const endings = ["power cut", "failed flush", "killed", "stopped"] as const;
type Ending = (typeof endings)[number];

export interface Moment {
  /** "write": it takes a client's value. "copy": it stores that of another node. "found": it reads its disk. */
  readonly kind: "write" | "copy" | "reply" | "rot" | "start" | "found" | Ending;
  readonly event: RecordedEvent;
  readonly node: NodeId;
  /** From 1; 0 for what came before the first slide. */
  readonly column: number;
  /** The versions that the node holds after a write or copy, or that it has found. */
  readonly dots?: readonly string[];
  /** The send of the message that brought the copy, or whose flush failed. */
  readonly carrier?: RecordedEvent | undefined;
  /** Whether the copy was sent in answer to a message of this node. */
  readonly isAskedFor?: boolean;
}

type Unplaced = Omit<Moment, "column">;

export const isEnd = ({ kind }: Unplaced): boolean => endings.some((ending) => ending === kind);

export function momentsOf(eventLog: EventLog, key: Key, start: RecordedEvent): Moment[] {
  const others = eventLog.all.flatMap((event) => otherMoment(eventLog, key, event) ?? []);
  const failed = new Set(others.flatMap(({ carrier }) => carrier ?? []));
  const copies = holdings(eventLog, key).filter(
    ({ carrier }) => carrier === undefined || !failed.has(carrier),
  );
  const placed: Moment[] = [];
  const shared = new Map<string, number>();
  let columns = 0;
  for (const moment of [...others, ...copies].sort((a, b) => timeOrder(a.event, b.event))) {
    const { kind, node, event, carrier } = moment;
    const own = placed.findLast((each) => each.node === node)?.column ?? 0;
    // The copies of one write share a column until its reply, and so does the same fault or start on several nodes.
    const group = carrier?.request ?? kind;
    const alike = shared.get(group) ?? 0;
    const isShared =
      alike > own && (carrier !== undefined || (alike === columns && kind !== "write" && kind !== "reply"));
    const column = timeOrder(event, start) < 0 ? 0 : kind === "found" ? own : isShared ? alike : ++columns;
    shared.set(group, column);
    if (kind === "reply") shared.delete(event.request ?? kind);
    placed.push({ ...moment, column });
  }
  return placed;
}

function holdings(eventLog: EventLog, key: Key): Unplaced[] {
  return [...keyPast(eventLog, key).held].flatMap(([node, changes]) =>
    changes.flatMap(({ event, versions }, index): Unplaced[] => {
      const dots = versions.map(({ dot }) => dot);
      if (event.name === "start" || event.name === "recovered" || event.node === labLane)
        return [{ kind: "found", event, node, dots }];
      if (dots.join() === changes[index - 1]?.versions.map(({ dot }) => dot).join()) return [];
      const [first] = stepOf(eventLog, event);
      const carrier = first!.type === "receive" ? eventLog.send(first!.message!) : undefined;
      const isCopy = carrier !== undefined && carrier.name !== "FORWARD";
      if (!isCopy) return [{ kind: "write", event, node, dots }];
      const [cause] = stepOf(eventLog, carrier);
      const isAskedFor = cause!.type === "receive" && cause!.peer === node;
      return [{ kind: "copy", event, node, dots, carrier, isAskedFor }];
    }),
  );
}

function otherMoment(eventLog: EventLog, key: Key, event: RecordedEvent): Unplaced | null {
  const [{ name }, node] = [event, holderOf(event)];
  if (name === "reply" && event.key === key) return { kind: "reply", event, node };
  if (event.node !== labLane) return name === "start" ? { kind: "start", event, node } : null;
  if (detailOf(event, "disk").rot !== undefined) return { kind: "rot", event, node };
  const kind = isExit(event) ? endingOf(eventLog, event) : null;
  if (kind !== "failed flush") return kind === null ? null : { kind, event, node };
  const isUnanswered = (send: RecordedEvent) =>
    !eventLog.all.some(
      ({ name: answer, type, peer, request }) =>
        answer === "REPLICATE_ACK" && type === "receive" && peer === node && request === send.request,
    );
  const sends = eventLog.all.filter(
    (send) => send.type === "send" && send.name === "REPLICATE" && send.peer === node && send.key === key,
  );
  return {
    kind,
    event,
    node,
    carrier: sends.findLast((send) => timeOrder(send, event) < 0 && isUnanswered(send)),
  };
}

/** Null for the end of a process when the run is over. */
function endingOf(eventLog: EventLog, exit: RecordedEvent): Ending | null {
  const node = holderOf(exit);
  if (isUnexpectedExit(exit)) return diskFaultAt(eventLog, node, exit, ["fail"]) ? "failed flush" : "stopped";
  const { order, powerCut, tear } = lifetimesOf(eventLog).at(node, exit);
  if (powerCut !== undefined || (order?.name === "kill" && tear !== undefined)) return "power cut";
  return order === undefined ? null : order.name === "kill" ? "killed" : "stopped";
}
