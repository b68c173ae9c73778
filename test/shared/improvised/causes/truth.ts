/** The faults and the failed requests of a session, read from its plain events. */
import type { RecordedEvent } from "../../../../shared/events/event.ts";

type Events = readonly RecordedEvent[];

export interface Fault {
  readonly event: RecordedEvent;
  /** Each is a node, or the two ends of a link. */
  readonly places: readonly (readonly string[])[];
  /** Matches an answer that names it. */
  readonly named: RegExp;
}

const verbs: Readonly<Record<string, string>> = {
  kill: "killed",
  pause: "paused",
  stop: "stopp",
  wipe: "wiped",
  "node-removed": "removed",
};

/** Any text up to the end of a sentence. A decimal point does not end one. */
const inSentence = String.raw`([^.]|\.\d)*`;

export function faultOf(event: RecordedEvent): Fault | undefined {
  if (event.node !== "lab") return undefined;
  const { node = "", from = "", to = "", heal } = event.detail as Record<string, string>;
  const fault = (named: string, places = [[node]]) => ({ event, places, named: new RegExp(named) });
  const cut = (event.detail?.["cut"] ?? []) as string[];
  if (event.name === "partition")
    return fault(
      "\\b(cut|partition(ed)?)\\b|link between \\S+ and \\S+ was blocked",
      cut.map((link) => link.split(">")),
    );
  if (event.name === "link") return fault(`link from ${from} to ${to}\\b`, [[from, to]]);
  if (event.name === "rule") return fault("on purpose", [[from, to].filter(Boolean)]);
  if (event.name === "disk" && !heal)
    return fault(`disk of ${node}\\b|${node}\\b${inSentence}(its disk|power)`);
  return event.name in verbs ? fault(`${node}\\b[^.]*${verbs[event.name]}`) : undefined;
}

/** The cited messages that were dropped by hand, or that were on their way while the mode was on. */
export function handFaults(all: Events, cited: Events): Fault[] {
  const modes = all.filter(({ name }) => name === "hand-mode");
  return cited.flatMap(({ message }) => {
    const [send, end] = message === undefined ? [] : all.filter((each) => each.message === message);
    const hasWaited = modes.some(
      ({ id, detail }, index) =>
        send &&
        detail!["on"] === true &&
        id < (end?.id ?? Infinity) &&
        send.id < (modes[index + 1]?.id ?? Infinity),
    );
    if (send === undefined || !hasWaited) return [];
    const fate = end?.detail?.["reason"] === "hand" ? "(dropped|held back)" : "held back";
    const named = new RegExp(
      `from ${send.node} to (node-\\d+|, | and )*${send.peer}\\b(node-\\d+|, | and )* (was|were|is|are) ${fate} by hand`,
    );
    return { event: send, places: [], named };
  });
}

export interface Failure {
  readonly began: RecordedEvent;
  readonly events: Events;
  /** The reply, or the end of the process that owed it. A request that still waits at the end has neither. */
  readonly end: RecordedEvent | undefined;
}

export function failuresIn(all: Events): Failure[] {
  return [...Map.groupBy(all, ({ request }) => request).values()].flatMap((events) => {
    const [began, reply] = ["request", "reply"].map((name) => events.find((each) => each.name === name));
    if (began === undefined || reply?.detail?.["ok"] === true) return [];
    const isExit = ({ name, detail, at }: RecordedEvent) =>
      name === "exited" && detail?.["node"] === began.node && at >= began.at;
    return { began, events, end: reply ?? all.find(isExit) };
  });
}

/**
 * Whether the fault lies among the nodes that the request needed. A strong request may need any voter. A false rumour
 * about a needed node may begin at any link of that node, or with a node that was too slow to hear its answer.
 */
export function touches({ places }: Fault, { began, events, end }: Failure, cited: Events): boolean {
  if (began.detail?.["consistency"] === "strong") return true;
  // A node that leaves or enters the ring is not among the owners, and changes who they are.
  const isRingShort = (began.detail!["replicas"] as string[]).length < 3;
  if ((isRingShort || events.some(({ name }) => name === "STALE")) && places[0]?.length === 1) return true;
  const needed = new Set([
    ...(began.detail!["replicas"] as string[]),
    ...events.filter(({ id }) => id < (end?.id ?? Infinity)).flatMap(({ node, peer }) => [node, peer]),
  ]);
  const doubters = cited
    .filter(({ name, detail }) => name === "member" && needed.has(detail!["about"] as string))
    .map(({ node }): string => node);
  return places.some((nodes) => nodes.every((node) => needed.has(node) || doubters.includes(node)));
}

/** Whether a blocked link swallowed a question to an owner whose answer the reply lacks. */
export function isCutOff({ began, events, end }: Failure): boolean {
  const answered = (end?.detail?.["answered"] ?? []) as string[];
  const missing = (began.detail!["replicas"] as string[]).filter((owner) => !answered.includes(owner));
  return events.some(
    ({ detail, node, peer, at }) =>
      detail?.["reason"] === "blocked" && node === answered[0] && missing.includes(peer!) && at < end!.at,
  );
}
