/** Says what happens to real servers at a moment: who leads, what is broken and since when, and where writes fail. */
import type { TimeMs } from "../../../shared/ids.ts";
import { listed } from "../../../shared/text/listed.ts";
import { duration } from "../../../shared/text/time.ts";
import { type Band, bands } from "../../../shared/trace/faults/bands.ts";
import { endsOf } from "../../../shared/trace/faults/labels.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { type RoleSpan, roleSpans } from "../../../shared/kinds/system/trace/roles.ts";
import { leadersIn } from "../../../shared/kinds/system/trace/session.ts";
import { detailOf } from "../../../shared/events/typed.ts";
import { rivalsText } from "./map.ts";
import { latestExchanges } from "../../hosting/latest.ts";

export interface Situation {
  /** Null when the system has no leaders, or no node has reported a role yet. */
  readonly headline: string | null;
  /** The nodes that say they lead. */
  readonly leaders: readonly string[];
  readonly sentences: readonly string[];
}

/** More faults than this are not told one by one. */
const faultsMax = 3;
/** So many of the latest requests are searched for each node's last write. */
const requestsMax = 60;
const recentMs = 60_000;

const lasts = ({ from, to }: Pick<Band, "from" | "to">, at: TimeMs) => from <= at && at < (to ?? Infinity);

/** In whole seconds or minutes, so that the text does not flicker. */
function roughly(ms: number): string {
  const step = ms < 120_000 ? 1_000 : 60_000;
  return duration(Math.max(1, Math.round(ms / step)) * step);
}

/** `named` adds a node's leading role to its name. */
function faultText(band: Band, named: (node: string) => string): string | null {
  if (band.kind === "paused") return `${named(band.node)} was paused`;
  if (band.kind === "down")
    return `${named(band.node)} ${band.how === "failed" ? "failed" : `was ${band.how}`}`;
  if (band.kind === "link") {
    const { from, to } = endsOf(band.link);
    return `the link from ${from} to ${to} was ${band.isBlocked ? "blocked" : "made slow or unreliable"}`;
  }
  if (band.kind !== "partition") return null;
  const [side = [], rest = [], third] = band.groups.toSorted((a, b) => a.length - b.length);
  const isWhole = third === undefined && band.cut.length === 2 * side.length * rest.length;
  return isWhole
    ? `${listed(side.map(named))} ${side.length === 1 ? "was" : "were"} cut off from ${listed(rest.map(named))}`
    : "some links were blocked";
}

function faultSentences(faults: readonly Band[], leading: readonly RoleSpan[], at: TimeMs): string[] {
  return faults.slice(-faultsMax).flatMap((band) => {
    const named = (node: string) => {
      const span = leading.find(
        (each) => each.node === node && each.from <= band.from && band.from <= (each.to ?? Infinity),
      );
      return span === undefined ? node : `the ${span.role} ${node}`;
    };
    const text = faultText(band, named);
    return text === null ? [] : `${roughly(at - band.from)} ago, ${text}.`;
  });
}

/** The end of the latest fault, while that is recent. All of `faults` have ended. */
function endSentence(faults: readonly Band[], at: TimeMs): string[] {
  const band = faults.toSorted((a, b) => a.to! - b.to!).at(-1);
  if (band === undefined || at - band.to! > recentMs) return [];
  const text =
    band.kind === "down" || band.kind === "paused"
      ? `${band.node} was ${band.kind === "down" ? "restarted" : "resumed"}`
      : "the network was healed";
  return [`${roughly(at - band.to!)} ago, ${text}.`];
}

/** What each node's last write came to, if it began after that node's `since`. */
function writesSentence(eventLog: EventLog, since: (node: string) => TimeMs, at: TimeMs): string[] {
  const isOk = new Map<string, boolean>();
  for (const { request, reply } of latestExchanges(eventLog, at, requestsMax)) {
    const { node, op } = request;
    if (request.at >= since(node) && op !== "get" && reply !== undefined && !isOk.has(node))
      isOk.set(node, detailOf(reply, "reply").ok === true);
  }
  const parts = [true, false].flatMap((wanted) => {
    const nodes = eventLog.lanes.filter((node) => isOk.get(node) === wanted);
    return nodes.length === 0 ? [] : `${wanted ? "succeeded" : "failed"} at ${listed(nodes)}`;
  });
  return parts.length === 0 ? [] : [`The last write ${parts.join(", and ")}.`];
}

function headlineOf(eventLog: EventLog, leaders: readonly RoleSpan[], isNew: boolean): string | null {
  const [first] = leaders;
  if (first === undefined) {
    const [role] = leadersIn(eventLog);
    return role === undefined || roleSpans(eventLog).length === 0 ? null : `No running node is ${role}`;
  }
  const rivals = Map.groupBy(leaders, ({ part }) => part)
    .values()
    .find(({ length }) => length > 1);
  if (rivals !== undefined)
    return rivalsText(
      eventLog.lanes.filter((lane) => rivals.some(({ node }) => node === lane)),
      rivals[0]!.role,
    );
  return listed(
    leaders.map(
      (span) => `${span.node} is the ${isNew && span === leaders.at(-1) ? "new " : ""}${span.role}`,
    ),
  );
}

export function situationOf(eventLog: EventLog, at: TimeMs): Situation {
  const leading = roleSpans(eventLog).filter(({ isLeader, from }) => isLeader && from <= at);
  const begun = bands(eventLog).filter(
    ({ from, kind }) => from <= at && kind !== "gap" && kind !== "restart",
  );
  const faults = begun.filter((band) => lasts(band, at));
  // A paused node says nothing, whatever it has said last.
  const isPaused = (node: string) => faults.some((band) => band.kind === "paused" && band.node === node);
  const leaders = leading.filter((span) => lasts(span, at) && !isPaused(span.node));
  const newest = leaders.at(-1);
  const before =
    newest && leading.slice(0, leading.indexOf(newest)).findLast(({ part }) => part === newest.part);
  const cause = faults.findLast(({ from }) => from < (newest?.from ?? -Infinity));
  const isNew = cause !== undefined && before !== undefined && before.node !== newest?.node;
  const turns = begun.map(({ from, to }) => (to !== null && to <= at ? to : from));
  // On the side of a new leader, what failed before its time is over.
  const since = (node: string) =>
    faults.some((band) => band.kind === "partition" && band.cut.includes(`${node}>${newest?.node}`))
      ? Math.max(...turns)
      : Math.max(...turns, newest?.from ?? 0);
  const sentences = [
    ...(faults.length > 0 ? faultSentences(faults, leading, at) : endSentence(begun, at)),
    ...(newest === undefined
      ? []
      : isNew && cause === faults.at(-1)
        ? [`${newest.node} became ${newest.role} ${roughly(newest.from - cause.from)} later.`]
        : [`${newest.node} has been ${newest.role} for ${roughly(at - newest.from)}.`]),
    ...(begun.length === 0 ? [] : writesSentence(eventLog, since, at)),
  ];
  return {
    headline: headlineOf(eventLog, leaders, isNew),
    leaders: leaders.map(({ node }) => node),
    sentences,
  };
}

/** For the inspector of a node. Null when it has no role at this moment. */
export function roleSentence(eventLog: EventLog, node: string, at: TimeMs): string | null {
  const span = roleSpans(eventLog).find((each) => each.node === node && lasts(each, at));
  return span === undefined ? null : `Its role has been “${span.role}” for ${roughly(at - span.from)}.`;
}
