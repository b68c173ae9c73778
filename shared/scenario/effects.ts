/** What the faults of a run of real servers did. A cut that met no traffic says nothing about partitions. */
import type { TimeMs } from "../ids.ts";
import { listed } from "../text/listed.ts";
import { plural } from "../text/phrases.ts";
import { bytesText } from "../text/size.ts";
import { type Band, bands } from "../trace/bands.ts";
import { number, text } from "../trace/detail.ts";
import { labLane, type RecordedEvent } from "../trace/event.ts";
import { History } from "../trace/history.ts";
import { bytesOf, heldBy } from "../trace/system/held.ts";
import { blindnessOf } from "../trace/system/reach.ts";
import { isHeld } from "../trace/system/session.ts";
import { roughDuration } from "./phrases.ts";
import type { RunRecord } from "./run.types.ts";

/** All cases of one fault. */
export interface FaultEffect {
  /** "partition A | B C", "kill B". */
  readonly fault: string;
  readonly times: number;
  /** How long they lasted together. */
  readonly ms: TimeMs;
  /** The bytes between nodes that a cut or a pause has held, or that have passed a slow or lossy link. */
  readonly heldBytes?: number;
  readonly passedBytes?: number;
  readonly droppedDatagrams?: number;
  readonly resetConnections?: number;
  /** The recording was limited, so the amounts are lower bounds. */
  readonly isPartial?: true;
}

type Case = FaultEffect & { readonly at: TimeMs };
type LinkBand = Extract<Band, { kind: "link" }>;

const linkOf = ({ node, peer }: RecordedEvent) => `${node}>${peer}`;
const sum = (numbers: readonly number[]) => numbers.reduce((all, one) => all + one, 0);
const amounts = ["heldBytes", "passedBytes", "droppedDatagrams", "resetConnections"] as const;

/** In the order of their first cases. A fault that was not undone lasts until `end`. */
export function faultEffectsOf({ events }: Pick<RunRecord, "events">, end: TimeMs): FaultEffect[] {
  const history = History.of(events);
  // One change of many links has a band for each.
  const faults = Map.groupBy(bands(history), (band) =>
    band.kind === "link" ? `${band.isBlocked} ${Math.round(band.from / 50)}` : band,
  );
  const cases = [
    ...[...faults.values()].flatMap((group) => caseOf(group, history, events, end) ?? []),
    ...events.flatMap((event) => resetOf(event) ?? []),
  ].sort((a, b) => a.at - b.at);
  return [...Map.groupBy(cases, ({ fault }) => fault)].map(([fault, same]) => ({
    fault,
    times: same.length,
    ms: Math.round(sum(same.map(({ ms }) => ms))),
    ...Object.fromEntries(
      amounts
        .filter((name) => name in same[0]!)
        .map((name) => [name, sum(same.map((one) => one[name] ?? 0))]),
    ),
    ...(same.some(({ isPartial }) => isPartial) && { isPartial: true }),
  }));
}

function caseOf(
  group: readonly Band[],
  history: History,
  events: readonly RecordedEvent[],
  end: TimeMs,
): Case | null {
  const band = group[0]!;
  const fault = nameOf(group);
  if (fault === null) return null;
  const [from, to] = [band.from, band.to ?? end];
  const base = {
    fault,
    times: 1,
    at: from,
    ms: to - from,
    ...(blindnessOf(history, from, to) !== null && { isPartial: true as const }),
  };
  // A node that ends by itself is not a fault of the run, but the reason why the run ends.
  if (band.kind === "down") return history.event(band.event)?.detail?.["expected"] === false ? null : base;
  const links = new Set(band.kind === "partition" ? band.cut : group.map((each) => (each as LinkBand).link));
  const met = events.filter((event) => event.at >= from && event.at <= to && links.has(linkOf(event)));
  // Bytes of TCP are lost too, when their connection ends while they are held. Only a datagram is dropped at once.
  const unheld = new Set(
    met.filter((event) => event.type === "send" && !isHeld(event)).map(({ message }) => message),
  );
  const droppedDatagrams = met.filter(
    ({ type, message, detail }) =>
      type === "lost" && unheld.has(message) && detail?.["reason"] !== "unreachable",
  ).length;
  if (band.kind === "link" && !band.isBlocked)
    return {
      ...base,
      droppedDatagrams,
      passedBytes: sum(met.filter(({ type }) => type === "send").map(bytesOf)),
    };
  return {
    ...base,
    droppedDatagrams,
    heldBytes: sum(group.flatMap((each) => heldBy(history, each)).map(bytesOf)),
  };
}

/** Null for a band that is not a fault. */
function nameOf(group: readonly Band[]): string | null {
  const band = group[0]!;
  if (band.kind === "partition") return `partition ${band.groups.map((side) => side.join(" ")).join(" | ")}`;
  if (band.kind === "paused") return `pause ${band.node}`;
  if (band.kind === "down") return `${band.node} ${band.how}`;
  if (band.kind !== "link") return null;
  const links = group.map((each) => (each as LinkBand).link.replace(">", " → ")).sort();
  return `${band.isBlocked ? "cut" : "impaired"} ${links.length > 2 ? `${links.length} links` : listed(links)}`;
}

function resetOf({ node, name, at, detail = {} }: RecordedEvent): Case | null {
  if (node !== labLane || name !== "reset") return null;
  const [from, to] = [text(detail["from"]), text(detail["to"])];
  const fault = `reset ${(from ?? to) === null ? "all links" : `${from ?? "any"} → ${to ?? "any"}`}`;
  return { fault, times: 1, at, ms: 0, resetConnections: number(detail["connections"]) ?? 0 };
}

/** "partition A | B C, for 3.1 s: held 12 kB". */
export function describeFaultEffect(effect: FaultEffect): string {
  const {
    fault,
    times,
    ms,
    heldBytes,
    passedBytes,
    droppedDatagrams = 0,
    resetConnections,
    isPartial,
  } = effect;
  const amount = (bytes: number) => `${isPartial ? "at least " : ""}${bytesText(bytes)}`;
  const parts = [
    heldBytes ? `held ${amount(heldBytes)}` : [],
    passedBytes ? `${amount(passedBytes)} passed` : [],
    droppedDatagrams > 0 ? `dropped ${plural(droppedDatagrams, "datagram")}` : [],
    resetConnections === undefined ? [] : `ended ${plural(resetConnections, "connection")}`,
  ].flat();
  if (parts.length === 0 && (heldBytes ?? passedBytes) !== undefined)
    parts.push(isPartial ? "its traffic was not recorded" : "met no traffic between nodes");
  const length = ms === 0 ? "" : ` for ${roughDuration(ms)}`;
  const when = times === 1 ? length : `, ${times} times${length === "" ? "" : `,${length} in all`}`;
  return `${fault}${when}${parts.length === 0 ? "" : `: ${listed(parts)}`}`;
}
