/** The spans of time in which each node was a leader, a candidate or a pre-candidate, by its own belief. */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { memoise } from "../../../../memoise.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { Following, type EventLog, insertSorted, timeOrder } from "../../../../trace/event-log.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { isDown, turnOf } from "../../../../trace/faults/processes.ts";
import { numberIn, type RaftRole, roleIn } from "./state.ts";

export interface RoleSpan {
  readonly group: number;
  readonly role: RaftRole;
  readonly term: number;
  readonly from: TimeMs;
  to: TimeMs | null;
}

export const changesRole = ({ name }: RecordedEvent): boolean =>
  name === "raft-role" || name === "raft-violation";

function spansOf(events: readonly RecordedEvent[]): RoleSpan[] {
  const spans: RoleSpan[] = [];
  const open = new Map<number, RoleSpan>();
  for (const event of events) {
    const [group, role, term] = [numberIn(event, "group"), roleIn(event), numberIn(event, "term")];
    if (open.get(group)?.role === role && open.get(group)?.term === term) continue;
    for (const span of open.values()) {
      if (changesRole(event) && span.group !== group) continue;
      span.to = event.at;
      open.delete(span.group);
    }
    if (role === "follower") continue;
    spans.push({ group, role, term, from: event.at, to: null });
    open.set(group, spans.at(-1)!);
  }
  return spans;
}

class Roles {
  hasGroups = false;
  readonly #following: Following;
  /** For each node: its changes of role and the ends of its processes, in the order of time. */
  readonly #events = new Map<NodeId, RecordedEvent[]>();
  readonly #spans = new Map<NodeId, readonly RoleSpan[]>();

  constructor(eventLog: EventLog) {
    const again = () => {
      this.#events.clear();
      this.#spans.clear();
      for (const event of eventLog.lasting) this.#take(event);
    };
    const later = (event: RecordedEvent) => {
      if (!eventLog.isLasting(event)) this.#take(event);
    };
    this.#following = new Following(eventLog, { again, later });
    again();
  }

  of(node: NodeId): readonly RoleSpan[] {
    this.#following.catchUp();
    if (!this.#spans.has(node)) this.#spans.set(node, spansOf(this.#events.get(node) ?? []));
    return this.#spans.get(node)!;
  }

  #take(event: RecordedEvent): void {
    // A role ends where a gap begins. The node restates it afterwards.
    if (event.node === labLane && event.name === "gap")
      return this.#add(holderOf(event), { ...event, at: numberIn(event, "from") });
    const turn = turnOf(event, () => undefined);
    const node = turn !== null && isDown(turn.status) ? turn.node : changesRole(event) ? event.node : null;
    if (node !== null) this.#add(node, event);
  }

  #add(node: NodeId, event: RecordedEvent): void {
    if (!this.#events.has(node)) this.#events.set(node, []);
    insertSorted(this.#events.get(node)!, event, timeOrder);
    this.#spans.delete(node);
    this.hasGroups ||= numberIn(event, "group") > 0;
  }
}

const rolesOf = memoise((eventLog: EventLog) => new Roles(eventLog));

/** `hasGroups`: the cluster has more than one group. */
export function roleSpans(
  eventLog: EventLog,
  node: NodeId,
): { spans: readonly Readonly<RoleSpan>[]; hasGroups: boolean } {
  const roles = rolesOf(eventLog);
  return { spans: roles.of(node), hasGroups: roles.hasGroups };
}

/** Whether the node that started at this moment found entries of Raft on its disk. */
export const startsWithLog = (eventLog: EventLog, node: NodeId, at: TimeMs): boolean =>
  eventLog
    .lane(node)
    .slice(...eventLog.span(node, at, at))
    .some((event) => event.name === "raft-log" && numberIn(event, "last") > 0);
