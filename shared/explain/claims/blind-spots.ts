/** Where a recording may lack events. Nothing follows from an event that is missing there. */
import type { RecordedEvent } from "../../events/event.ts";
import { changesOfLink, lasts } from "./conditions.ts";
import { inTimeOrder, type Recording } from "./recording.ts";

export interface BlindSpot {
  readonly from: number;
  readonly to: number;
  /** Absent when it is on all lanes. */
  readonly node?: string;
  /** As in the event "limited". Absent when events of any sort may be missing. */
  readonly what?: string;
  readonly why: string;
  readonly isUnknownSender?: true;
}

/** The lab may search so long for the sender of some bytes before it says that it has found none. */
const searchMs = 1_000;
const unknownSender = "the sender of some bytes is unknown";

function limitsIn({ events }: Recording): BlindSpot[] {
  const notices = events
    .filter(({ type, name }) => type === "local" && (name === "limited" || name === "misbehaved"))
    .sort(inTimeOrder);
  return notices.flatMap(({ name, at, detail = {} }, index): BlindSpot | [] => {
    const { what, kind, isOver } = detail;
    const ever = { to: Infinity, what: "messages" };
    if (kind === "bypass") return { ...ever, from: -Infinity, why: "some traffic bypasses the lab" };
    if (kind === "unknown-sender")
      return { ...ever, from: at - searchMs, why: unknownSender, isUnknownSender: true };
    if (name !== "limited" || isOver === true || typeof what !== "string") return [];
    const end = notices.slice(index).find((each) => each.detail?.["what"] === what && each.detail["isOver"]);
    const why = `the recording is limited (${what})`;
    return { from: at, to: end?.at ?? Infinity, why, ...(what !== "excerpt" && { what }) };
  });
}

const gap = (node: string, from: number, to: number) => ({ node, from, to, why: `${node} has a gap` });

/** The gaps that the lab has noted, and the times before and after it heard a node that it has joined. */
function gapsIn({ lab, lanes }: Recording): BlindSpot[] {
  const isJoined = lab[0]?.detail?.["joined"] !== undefined;
  const connected = (node: string, since: number) =>
    lab.find(({ name, at, detail }) => name === "connected" && detail?.["node"] === node && at >= since)
      ?.at ?? Infinity;
  const noted = lab.flatMap(({ name, at, detail = {} }) => {
    const { node, from, to, ended } = detail;
    if (typeof node !== "string") return [];
    if (name === "gap") return gap(node, Number(from ?? at), Number(to ?? at));
    if (name !== "disconnected" || ended === true) return [];
    const last = lanes.get(node)?.findLast((event) => event.at <= at);
    return gap(node, last?.at ?? at, connected(node, at));
  });
  const unmet = [...(isJoined ? lanes : [])].map(([node, [first]]) =>
    gap(node, -Infinity, Math.min(first!.at, connected(node, -Infinity))),
  );
  return [...noted, ...unmet];
}

/** The events of a life are numbered without gaps, so a part of a recording shows where it is cut. */
function holesIn({ lanes }: Recording): BlindSpot[] {
  return [...lanes].flatMap(([node, lane]) =>
    lane.flatMap(({ life, seq, at }, index) => {
      const before = lane[index - 1];
      if ((before?.life ?? life) !== life || seq <= (before?.seq ?? 0) + 1) return [];
      return { node, from: before?.at ?? -Infinity, to: at, why: `${node} lacks some events` };
    }),
  );
}

export const blindSpotsIn = (recording: Recording): BlindSpot[] => [
  ...limitsIn(recording),
  ...gapsIn(recording),
  ...holesIn(recording),
];

/** The lab stops the bytes of an unknown sender while any link into their target is cut. So then none is missed. */
export function isHarmless(
  recording: Recording,
  { isUnknownSender }: BlindSpot,
  from: RecordedEvent | undefined,
  to: RecordedEvent | undefined,
): boolean {
  if (!isUnknownSender || from === undefined || to === undefined) return false;
  const nodes = [...recording.lanes.keys()];
  return nodes.every((target) =>
    nodes.some((other) => lasts(changesOfLink(recording, other, target), (by) => by.length > 0, from, to)),
  );
}
