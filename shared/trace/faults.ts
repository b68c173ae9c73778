/**
 * The faults that were in force at a moment, as values and in words: the partition, faulty links, nodes that are down
 * or paused, message rules, wrong wall clocks and faulty disks.
 *
 * Few events change them. These are folded once into periods, and an event finds its period by binary search. Single
 * acts, such as a flipped bit or a wiped disk, do not last and are not listed.
 */
import { describeDiskFailure, type DiskDetail } from "../faults/describe-disk.ts";
import { describeLink } from "../faults/describe-network.ts";
import type { Chip } from "../faults/table.ts";
import type { NodeId, TimeMs } from "../ids.ts";
import { none } from "../lists.ts";
import { memoise } from "../memoise.ts";
import { duration } from "../text/time.ts";
import type { Detail, RecordedEvent } from "./event.ts";
import { type EventLog, lowerBound, timeOrder } from "./event-log.ts";
import { isReplacement, type ModelPartition } from "./network.ts";
import type { ModelNodeStatus } from "./processes.ts";
import type { DetailOf } from "./typed.ts";
import { faultChanges, FaultState } from "./fault-state.ts";

/** One fault that can be ended apart from the others. Links are ordered pairs, "a>b". */
export type Fault =
  | { readonly kind: "partition"; readonly partition: ModelPartition }
  /** Links that are blocked, but not by the partition. */
  | { readonly kind: "blocked"; readonly links: readonly string[] }
  /** Links that delay, lose, repeat, reorder or hold messages in the same way. */
  | { readonly kind: "impaired"; readonly links: readonly string[]; readonly how: string }
  | { readonly kind: "process"; readonly node: string; readonly status: ModelNodeStatus }
  /** `setting` has one of the fields slow, full and fail. */
  | { readonly kind: "disk"; readonly node: string; readonly setting: DiskDetail }
  | Chip
  /** Rules with the same name end together, so they are one fault. */
  | { readonly kind: "rule"; readonly how: string; readonly name: string | null };

type RuleDetail = DetailOf<"rule">;
type Moment = Pick<RecordedEvent, "at" | "id">;
interface Period {
  readonly from: Moment;
  readonly faults: readonly string[];
  readonly standing: readonly Fault[];
  /** Those among them that one running node has. */
  readonly ofNodes: readonly NodeFault[];
}

interface NodeFault {
  readonly node: string;
  /** "disk", "clock", or an outgoing link: "link to node-4". */
  readonly part: string;
  readonly label: string;
}

/** More links than this with the same fault are counted instead of named. */
const linksNamedMax = 4;

/** One phrase for each fault, including one that the event itself begins. The same array until the faults change. */
export function faultsAt(eventLog: EventLog, moment: Moment): readonly string[] {
  return periodAt(eventLog, moment)?.faults ?? none;
}

/** The faults in force at a time; null means the end of the event log. The same array until the faults change. */
export function standingFaults(eventLog: EventLog, at: TimeMs | null): readonly Fault[] {
  const period = at === null ? periodsIn(eventLog).at(-1) : periodAt(eventLog, { at, id: Infinity });
  return period?.standing ?? none;
}

/** The faults in force at an event, including one that it begins. */
export const standingAt = (eventLog: EventLog, moment: Moment): readonly Fault[] =>
  periodAt(eventLog, moment)?.standing ?? none;

function periodAt(eventLog: EventLog, moment: Moment): Period | undefined {
  const periods = periodsIn(eventLog);
  return periods[lowerBound(periods, ({ from }) => timeOrder(from, moment) <= 0) - 1];
}

/** The faults at the moment `from`, if there are any, and each change of them until `to`. */
export function faultsDuring(eventLog: EventLog, from: TimeMs, to: TimeMs): Period[] {
  const worded = periodsIn(eventLog).filter(
    ({ faults }, index, all) => faults.join() !== (all[index - 1]?.faults ?? none).join(),
  );
  return worded.filter((period, index, all) => {
    const [start, end] = [period.from.at, all[index + 1]?.from.at ?? Number.POSITIVE_INFINITY];
    return start <= to && end > Math.max(start, from) && (start > from || period.faults.length > 0);
  });
}

interface FaultSpan<Item> {
  /** As the last of its periods has it. */
  item: Item;
  readonly begin: Moment;
  end: Moment | null;
}

/** Joins consecutive periods that have an item of the same name. In the order of their beginnings. */
export function spansOf<Item>(
  periods: readonly Period[],
  itemsOf: (period: Period) => (readonly [name: string, item: Item])[],
): FaultSpan<Item>[] {
  const spans: FaultSpan<Item>[] = [];
  const latest = new Map<string, FaultSpan<Item>>();
  for (const [index, period] of periods.entries()) {
    const end = periods[index + 1]?.from ?? null;
    for (const [name, item] of new Map(itemsOf(period))) {
      const open = latest.get(name);
      if (open?.end === period.from) Object.assign(open, { item, end });
      else spans.push(latest.set(name, { item, begin: period.from, end }).get(name)!);
    }
  }
  return spans;
}

const periodsOf = memoise((_changes: readonly RecordedEvent[]) => new Periods());

/** Each change of the faults, in the order of time. */
export function periodsIn(eventLog: EventLog): readonly Period[] {
  const changes = faultChanges(eventLog);
  const periods = periodsOf(changes);
  while (periods.taken < changes.length) periods.take(changes[periods.taken]!);
  return periods.all;
}

class Periods {
  readonly all: Period[] = [];
  taken = 0;
  readonly #state = new FaultState();
  #last: RecordedEvent | null = null;

  take(event: RecordedEvent): void {
    const state = this.#state;
    if (this.all.at(-1)?.from === this.#last && isReplacement(this.#last, event)) this.all.pop();
    this.#last = event;
    this.taken += 1;
    state.take(event);
    const faults = describeFaults(state);
    // The words leave out what a partition still cuts, and a second fault of the same kind on a disk.
    const isOfPart =
      event.name === "disk" ||
      event.name === "partition" ||
      (event.name === "link" && state.network.partition !== null);
    if (isOfPart || faults.join() !== (this.all.at(-1)?.faults ?? none).join())
      this.all.push({ from: event, faults, standing: listFaults(state), ofNodes: nodeFaults(state) });
  }
}

function nodeFaults(state: FaultState): NodeFault[] {
  const links = [...state.network.links].map(([link, settings]) => {
    const [node = "", to] = link.split(">");
    return { node, to, label: linkText(settings) };
  });
  return [
    ...[...Map.groupBy(links, ({ node, label }) => `${node} ${label}`).values()].map((same) => ({
      node: same[0]!.node,
      part: same.length > 2 ? `${same.length} links` : `link to ${same.map(({ to }) => to).join(", ")}`,
      label: same[0]!.label,
    })),
    ...[...state.disks].map(([node, disk]) => ({ node, part: "disk", label: describeDisk(disk) })),
    ...faultyParts(state).map(({ node, part, how }) => ({ node, part, label: how })),
  ].filter(({ label }) => label !== "");
}

const linkText = memoise((settings: object): string => describeLink(settings as Detail));

function describeFaults(state: FaultState): string[] {
  const { partition, links } = state.network;
  const sides = partition?.groups.map((group) => group.join(", ")).join(" | ");
  const alike = Map.groupBy(links, ([, settings]) => linkText(settings));
  return [
    ...(partition === null ? [] : [`partition ${sides || `of ${partition.cut.length} links`}`]),
    ...[...alike].map(([label, same]) => `${linkNames(same.map(([link]) => link))}: ${label}`),
    ...notRunning(state).map(([node, status]) => `${node} ${status}`),
    ...state.rules.map((rule) => `rule: ${describeRule(rule)}`),
    ...faultyParts(state).map(({ node, part, how }) => `${part} of ${node}: ${how}`),
    ...[...state.disks].flatMap(([node, disk]) => about(`disk of ${node}`, describeDisk(disk))),
  ];
}

function listFaults(state: FaultState): Fault[] {
  const { partition } = state.network;
  return [
    ...(partition === null ? [] : [{ kind: "partition", partition } as const]),
    ...notRunning(state).map(([node, status]): Fault => ({ kind: "process", node, status })),
    ...linkFaults(state),
    ...[...state.disks].flatMap(([node, disk]) =>
      disk.map((setting): Fault => ({ kind: "disk", node, setting })),
    ),
    ...faultyParts(state),
    ...[...Map.groupBy(state.rules, (rule) => rule.name ?? rule).values()].map(ruleFault),
  ];
}

function faultyParts(state: FaultState): Chip[] {
  return [...state.chips.values()].filter(({ how }) => how !== "");
}

function notRunning(state: FaultState): [NodeId, ModelNodeStatus][] {
  // That the lab cannot reach a node says nothing about the cluster.
  const sound: readonly ModelNodeStatus[] = ["running", "removed", "unreachable"];
  return [...state.statuses].filter(([, status]) => !sound.includes(status));
}

function linkFaults(state: FaultState): Fault[] {
  const { partition, links } = state.network;
  const cut = new Set(partition?.cut);
  const all = [...links.keys()];
  const blocked = all.filter((link) => links.get(link)!["blocked"] === true && !cut.has(link));
  const alike = Map.groupBy(all, (link) => describeLink({ ...(links.get(link) as Detail), blocked: false }));
  alike.delete("");
  return [
    ...byPair(blocked).map((some): Fault => ({ kind: "blocked", links: some })),
    ...[...alike].flatMap(([how, same]) =>
      byPair(same).map((some): Fault => ({ kind: "impaired", links: some, how })),
    ),
  ];
}

/** Both directions between two nodes are one fault. So are many links, which were hardly made one by one. */
function byPair(links: readonly string[]): (readonly string[])[] {
  const pairs = [...Map.groupBy(links, (link) => link.split(">").sort().join()).values()];
  return pairs.length > linksNamedMax ? [links] : pairs;
}

const joined = (parts: readonly (string | false)[]) => parts.filter(Boolean).join(", ");
const about = (subject: string, label: string) => (label === "" ? [] : [`${subject}: ${label}`]);

function linkNames(links: readonly string[]): string {
  if (links.length > linksNamedMax) return `${links.length} links`;
  return `${links.length === 1 ? "link" : "links"} ${links.join(", ").replaceAll(">", " to ")}`;
}

function ruleFault([rule = {}, ...more]: readonly RuleDetail[]): Fault {
  const name = rule.name ?? null;
  return { kind: "rule", how: more.length > 0 && name !== null ? name : describeRule(rule), name };
}

export function describeRule(rule: RuleDetail): string {
  const terms = (["from", "to", "key", "nth", "times"] as const).flatMap((name) =>
    rule[name] === undefined ? [] : [` ${name} ${rule[name]}`],
  );
  return `${rule.do ?? "change"} ${rule.message ?? "messages"}${terms.join("")}`;
}

function describeDisk(disk: readonly DiskDetail[]): string {
  const { slow = 0, full, fail }: DiskDetail = Object.assign({}, ...disk);
  return joined([
    slow > 0 && `slow by ${duration(slow)}`,
    full === true && "full",
    fail !== undefined && describeDiskFailure(fail),
  ]);
}
