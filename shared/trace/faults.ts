/**
 * The faults that were in force at a moment, as values and in words: the partition, faulty links, nodes that are down
 * or paused, message rules, wrong wall clocks and faulty disks.
 *
 * Few events change them. These are folded once into periods, and an event finds its period by binary search. Single
 * acts, such as a flipped bit or a wiped disk, do not last and are not listed.
 */
import { describeDiskFailure, type DiskDetail } from "../faults/describe-disk.ts";
import { describeLink } from "../faults/describe-network.ts";
import { type Chip, chipOf, faultEvent } from "../faults/table.ts";
import type { NodeId, TimeMs } from "../ids.ts";
import { none } from "../lists.ts";
import { memoise } from "../memoise.ts";
import { duration } from "../text/time.ts";
import { isTurn } from "./bands.ts";
import { type Detail, labLane, type RecordedEvent } from "./event.ts";
import { Following, type EventLog, lowerBound, timeOrder } from "./event-log.ts";
import { foldNetwork, isReplacement, type ModelPartition, type NetworkState } from "./network.ts";
import { isDown, type ModelNodeStatus, turnOf } from "./processes.ts";
import { type DetailOf, typed } from "./typed.ts";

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

const acts: ReadonlySet<string> = new Set(["rule", "end-rule", "disk", "step"]);
/** More links than this with the same fault are counted instead of named. */
const linksNamedMax = 4;

/** Whether `faultsAt` needs this event. */
export const changesFaults = (event: RecordedEvent): boolean =>
  isTurn(event) ||
  (event.node === labLane && (acts.has(event.name) || faultEvent(event.name)?.chip !== undefined));

/** One phrase for each fault, including one that the event itself begins. The same array until the faults change. */
export function faultsAt(eventLog: EventLog, moment: Moment): readonly string[] {
  return periodAt(eventLog, moment)?.faults ?? none;
}

/** The faults in force at a time; null means the end of the history. The same array until the faults change. */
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

const followerOf = memoise(follow);
/** Each change of the faults, in the order of time. */
export const periodsIn = (eventLog: EventLog): readonly Period[] => followerOf(eventLog)();

function follow(eventLog: EventLog): () => readonly Period[] {
  const changes = new Map(eventLog.lasting.filter(changesFaults).map((event) => [event.id, event]));
  let folded: Periods | null = null;
  const later = (event: RecordedEvent) => {
    if (!changesFaults(event)) return;
    changes.set(event.id, event);
    if (folded?.isBefore(event) === true) folded.take(event);
    else folded = null;
  };
  const following = new Following(eventLog, { later });
  return () => {
    following.catchUp();
    return (folded ??= new Periods([...changes.values()].sort(timeOrder))).all;
  };
}

/** A change that arrives in the order of time is added. Any other one means folding them all again. */
class Periods {
  readonly all: Period[] = [];
  readonly #state = new FaultState();
  #last: RecordedEvent | null = null;

  constructor(changes: readonly RecordedEvent[]) {
    for (const event of changes) this.take(event);
  }

  isBefore(event: RecordedEvent): boolean {
    return this.#last === null || timeOrder(this.#last, event) < 0;
  }

  take(event: RecordedEvent): void {
    const state = this.#state;
    if (this.all.at(-1)?.from === this.#last && isReplacement(this.#last, event)) this.all.pop();
    this.#last = event;
    state.take(event);
    const faults = state.describe();
    // The words leave out what a partition still cuts, and a second fault of the same kind on a disk.
    const isOfPart =
      event.name === "disk" || event.name === "partition" || (event.name === "link" && state.isPartitioned);
    if (isOfPart || faults.join() !== (this.all.at(-1)?.faults ?? none).join())
      this.all.push({ from: event, faults, standing: state.standing(), ofNodes: state.ofNodes() });
  }
}

class FaultState {
  readonly #network: NetworkState = { partition: null, links: new Map() };
  readonly #statuses = new Map<NodeId, ModelNodeStatus>();
  /** By fault and node. */
  readonly #chips = new Map<string, Chip>();
  /** The faults of each disk, oldest first, each with one field. */
  readonly #disks = new Map<string, readonly DiskDetail[]>();
  readonly #linkTexts = new WeakMap<object, string>();
  #rules: RuleDetail[] = [];
  /** In a scenario, a disk stays slow or full over a restart. In the lab, its faults end with the process. */
  #isScenario = false;

  get isPartitioned(): boolean {
    return this.#network.partition !== null;
  }

  take(event: RecordedEvent): void {
    const turn = turnOf(event, (node) => this.#statuses.get(node));
    if (turn !== null && turn.status !== "starting") this.#turn(turn.node, turn.status);
    if (event.node !== labLane) return;
    foldNetwork(this.#network, event);
    const { name, detail } = typed(event);
    const chip = chipOf(event);
    if (chip !== null) this.#chips.set(`${chip.kind} ${chip.node}`, chip);
    else if (name === "step") this.#isScenario = true;
    else if (name === "rule") this.#rules.push(detail);
    else if (name === "end-rule") this.#rules = this.#rules.filter((rule) => rule.name !== detail.name);
    else if (name === "heal" && detail.rules === true) this.#rules = [];
    else if (name === "disk") {
      const { node = "" } = detail;
      this.#disks.set(node, changedDisk(this.#disks.get(node) ?? [], detail, this.#isScenario));
    }
  }

  #turn(node: NodeId, status: ModelNodeStatus): void {
    this.#statuses.set(node, status);
    if (status === "removed")
      for (const [place, chip] of this.#chips) if (chip.node === node) this.#chips.delete(place);
    if (!isDown(status)) return;
    if (!this.#isScenario || status === "removed") this.#disks.delete(node);
    else this.#disks.set(node, this.#disks.get(node)?.filter((fault) => !("fail" in fault)) ?? []);
  }

  ofNodes(): NodeFault[] {
    const links = [...this.#network.links].map(([link, settings]) => {
      const [node = "", to] = link.split(">");
      return { node, to, label: this.#textOf(settings) };
    });
    return [
      ...[...Map.groupBy(links, ({ node, label }) => `${node} ${label}`).values()].map((same) => ({
        node: same[0]!.node,
        part: same.length > 2 ? `${same.length} links` : `link to ${same.map(({ to }) => to).join(", ")}`,
        label: same[0]!.label,
      })),
      ...[...this.#disks].map(([node, disk]) => ({ node, part: "disk", label: describeDisk(disk) })),
      ...this.#faultyParts().map(({ node, part, how }) => ({ node, part, label: how })),
    ].filter(({ label }) => label !== "");
  }

  #textOf(settings: object): string {
    if (!this.#linkTexts.has(settings)) this.#linkTexts.set(settings, describeLink(settings as Detail));
    return this.#linkTexts.get(settings)!;
  }

  describe(): string[] {
    const { partition, links } = this.#network;
    const sides = partition?.groups.map((group) => group.join(", ")).join(" | ");
    const alike = Map.groupBy(links, ([, settings]) => this.#textOf(settings));
    return [
      ...(partition === null ? [] : [`partition ${sides || `of ${partition.cut.length} links`}`]),
      ...[...alike].map(([label, same]) => `${linkNames(same.map(([link]) => link))}: ${label}`),
      ...this.#notRunning().map(([node, status]) => `${node} ${status}`),
      ...this.#rules.map((rule) => `rule: ${describeRule(rule)}`),
      ...this.#faultyParts().map(({ node, part, how }) => `${part} of ${node}: ${how}`),
      ...[...this.#disks].flatMap(([node, disk]) => about(`disk of ${node}`, describeDisk(disk))),
    ];
  }

  standing(): Fault[] {
    const { partition } = this.#network;
    return [
      ...(partition === null ? [] : [{ kind: "partition", partition } as const]),
      ...this.#notRunning().map(([node, status]): Fault => ({ kind: "process", node, status })),
      ...this.#linkFaults(),
      ...[...this.#disks].flatMap(([node, disk]) =>
        disk.map((setting): Fault => ({ kind: "disk", node, setting })),
      ),
      ...this.#faultyParts(),
      ...[...Map.groupBy(this.#rules, (rule) => rule.name ?? rule).values()].map(ruleFault),
    ];
  }

  #faultyParts(): Chip[] {
    return [...this.#chips.values()].filter(({ how }) => how !== "");
  }

  #notRunning(): [NodeId, ModelNodeStatus][] {
    // That the lab cannot reach a node says nothing about the cluster.
    const sound: readonly ModelNodeStatus[] = ["running", "removed", "unreachable"];
    return [...this.#statuses].filter(([, status]) => !sound.includes(status));
  }

  #linkFaults(): Fault[] {
    const { partition, links } = this.#network;
    const cut = new Set(partition?.cut);
    const all = [...links.keys()];
    const blocked = all.filter((link) => links.get(link)!["blocked"] === true && !cut.has(link));
    const alike = Map.groupBy(all, (link) =>
      describeLink({ ...(links.get(link) as Detail), blocked: false }),
    );
    alike.delete("");
    return [
      ...byPair(blocked).map((some): Fault => ({ kind: "blocked", links: some })),
      ...[...alike].flatMap(([how, same]) =>
        byPair(same).map((some): Fault => ({ kind: "impaired", links: some, how })),
      ),
    ];
  }
}

/** Both directions between two nodes are one fault. So are many links, which were hardly made one by one. */
function byPair(links: readonly string[]): (readonly string[])[] {
  const pairs = [...Map.groupBy(links, (link) => link.split(">").sort().join()).values()];
  return pairs.length > linksNamedMax ? [links] : pairs;
}

/** In a scenario, a setting replaces the one before. In the lab, each fault stays until it is healed. */
function changedDisk(
  before: readonly DiskDetail[],
  change: DiskDetail,
  isReplacing: boolean,
): readonly DiskDetail[] {
  if (change.heal === true) {
    const only = JSON.stringify(change.only);
    const healed = before.findLast((fault) => JSON.stringify(fault) === only);
    return only === undefined ? [] : before.filter((fault) => fault !== healed);
  }
  const names = (["slow", "full", "fail"] as const).filter((name) => name in change);
  return [
    ...before.filter((fault) => !isReplacing || !names.some((name) => name in fault)),
    ...names
      .map((name): DiskDetail => ({ [name]: change[name]! }))
      .filter((fault) => describeDisk([fault]) !== ""),
  ];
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

function describeRule(rule: RuleDetail): string {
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
