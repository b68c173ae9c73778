/** What each event of the lab is called in the outline, and which faults it begins and ends. */
import { describeDiskFaults } from "../../faults/describe-disk.ts";
import { describeLink } from "../../faults/describe-network.ts";
import { chipOf, faultEvent, type FaultEventName, faultSentence } from "../../faults/table.ts";
import { memoise } from "../../memoise.ts";
import { capacityIn, describeCapacity } from "../../overload/capacity.ts";
import { capitalised } from "../../text/phrases.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { faultLabel, partitionLabel } from "../faults/labels.ts";
import { labSentence } from "../words/lab-sentences.ts";
import { linkOf, partitionOf } from "../faults/network.ts";
import { type DetailOf, detailOf, fieldOf, typed } from "../../events/typed.ts";
import type { RowKind } from "./types.ts";
import { exitOf } from "../faults/processes.ts";
import { zoneFaultLabel } from "../../faults/zone.ts";
import { duration } from "../../text/time.ts";

/** A fault has a name such as "disk node-1". An act ends those with one of its names, or with one as their first word. */
export interface Act {
  readonly kind: RowKind;
  readonly title: string;
  readonly begins?: string;
  readonly ends?: readonly string[];
  /** The node that it restarts. The faults that it ends last until that node has started. */
  readonly starts?: string;
  /** The fault does not begin or end at this moment, so its row does not say how long it lasted. */
  readonly isUntimed?: boolean;
  /** Whether it is a step of a demonstration, where its kind does not tell. */
  readonly isChosen?: boolean;
  /** An operator's act that is neither a fault nor a change of a setting in force. It begins a phase. */
  readonly isOperation?: true;
}

const fault = (title: string, more: Pick<Act, "begins" | "ends" | "starts"> = {}): Act => ({
  kind: "fault",
  title,
  ...more,
});
const replacing = (name: string, isFaulty: boolean) => ({ ends: [name], ...(isFaulty && { begins: name }) });
const shortened = (sentence: string): string => capitalised(sentence.replace(/^The lab |\.$/g, ""));

/** Whether the act of this event ends faults and begins none. A restart that loses the clock is a fault itself. */
export const isRecovery = (event: RecordedEvent, { kind, begins, ends }: Act): boolean =>
  kind === "fault" &&
  begins === undefined &&
  ends !== undefined &&
  !["kill", "pause"].includes(detailOf(event, "zone-fault").act ?? "") &&
  detailOf(event, "restart").clock !== "lose";

export const downAct = (node: string, how: string): Act =>
  fault(`${node} ${how}`, { begins: `down ${node}`, ends: [`pause ${node}`] });

export const powerCutAct = (node: string): Act => downAct(node, "lost its power");

const crashAct = (node: string): Act => ({ ...downAct(node, "crashed"), isChosen: false });

const noteAct = (event: RecordedEvent): Act => ({
  kind: "note",
  title: labSentence(event, false).replace(/\.$/, ""),
});

export const comparisonTitle = (node: string, peer = "another node"): string =>
  `${node} compares its keys with ${peer}`;

const byWhom = (event: RecordedEvent): string =>
  fieldOf(event, "expected") === false ? " from outside" : "";

const bySentence = (event: RecordedEvent, more?: Pick<Act, "begins" | "ends">): Act =>
  fault(shortened(faultSentence(event)!), more);

/** The events of faults whose rows have neither `chip` nor `outline`. */
type Worded = Exclude<FaultEventName, FaultEventName<{ chip: object } | { outline: object }>>;
type Wording<Detail> = (event: RecordedEvent, node: string, detail: Detail) => Act;

const faultActs: { readonly [Name in Worded]: Wording<DetailOf<Name>> } = {
  kill: (_, node) => downAct(node, "killed"),
  // It runs on until it has handed its data over.
  stop: (_, node) => ({ ...downAct(node, "told to stop"), isUntimed: true }),
  pause: (event, node) => fault(`${node} paused${byWhom(event)}`, { begins: `pause ${node}` }),
  resume: (event, node) => fault(`${node} resumed${byWhom(event)}`, { ends: [`pause ${node}`] }),
  restart: (_, node, { clock }) =>
    fault(`${node} restarted${clock === "lose" ? " without its clock" : ""}`, {
      ends: [`down ${node}`],
      starts: node,
    }),
  "node-added": (_, node) => ({ kind: "membership", title: `${node} added` }),
  "node-removed": (_, node) => ({
    kind: "membership",
    title: `${node} removed`,
    ends: [`down ${node}`],
    isUntimed: true,
  }),
  // Its parts begin and end the faults.
  "zone-fault": (_, __, detail) => fault(capitalised(zoneFaultLabel(detail)), { ends: [] }),
  disk: (_, node, detail) => diskAct(node, detail),
  wipe: (_, node) => fault(`Disk of ${node} wiped`),
  "disk-copy": noteAct,
  "old-disk": (event) => bySentence(event),
  damage: (event) => bySentence(event),
  reset: (event) => bySentence(event),
  partition: (_, __, detail) => fault(partitionTitle(detail), replacing("partition", true)),
  heal: (_, __, { rules }) =>
    fault("Network healed", { ends: rules === true ? ["partition", "rule"] : ["partition"] }),
  link: (event, _, link) =>
    fault(linksTitle([event]), replacing(`link ${linkOf(link)}`, describeLink(link.settings ?? {}) !== "")),
};

/** Null for an event that needs no row. */
export function actOf(event: RecordedEvent): Act | null {
  const node = fieldOf(event, "node") ?? "a node";
  const { detail } = typed(event);
  const exit = exitOf(event);
  if (exit !== undefined && exit.status !== "failed") return downAct(node, `${exit.status}${byWhom(event)}`);
  if (exit !== undefined)
    return exit.cause === "SIGTERM" ? downAct(node, `crashed on a SIGTERM${byWhom(event)}`) : crashAct(node);
  if (Object.hasOwn(faultActs, event.name))
    return faultActs[event.name as Worded](event, node, detail as never);
  const chip = chipOf(event);
  if (chip !== null) return bySentence(event, replacing(`${chip.kind} ${node}`, chip.how !== ""));
  const span = faultEvent(event.name)?.outline?.(detail, event.id);
  return span === undefined ? otherAct(event, node) : bySentence(event, span);
}

const changeOf = memoise((event: RecordedEvent) => {
  const detail = detailOf(event, "link");
  return { link: linkOf(detail), how: describeLink(detail.settings ?? {}) || "healed" };
});

/** Takes the events of links that were changed together. */
export function linksTitle(events: readonly RecordedEvent[]): string {
  const changes = events.map(changeOf);
  const hows = new Set(changes.map(({ how }) => how));
  const links = changes.map(({ link }) => link);
  const how = hows.size === 1 ? changes[0]!.how : "changed";
  return links.length > 2 ? `${links.length} links: ${how}` : faultLabel({ kind: "impaired", links, how });
}

function partitionTitle(detail: DetailOf<"partition">): string {
  const partition = partitionOf(detail);
  const label = partitionLabel(partition);
  // The name of a node keeps its case.
  const nodes = [...partition.groups.flat(), ...partition.cut.flatMap((link) => link.split(">"))];
  const opensWithNode = nodes.some((node) => label.startsWith(`${node} `) || label.startsWith(`${node},`));
  return opensWithNode ? label : capitalised(label);
}

function diskAct(node: string, detail: DetailOf<"disk">): Act {
  if (detail["power-cut"] === true) return powerCutAct(node);
  const faults = describeDiskFaults(detail, "full").join("; ");
  if (faults !== "") return fault(`Disk of ${node}: ${faults}`, { begins: `disk ${node}` });
  if (detail.only !== undefined) return fault(`One fault of the disk of ${node} ended`, { ends: [] });
  return fault(`Disk of ${node} healed`, { ends: [`disk ${node}`, `lasting-disk ${node}`, `tear ${node}`] });
}

/**
 * The act in a scenario, where a fault of a disk outlasts the process, unless it is a failure or says otherwise. A tear
 * lasts until the next kill.
 */
export function inScenario(act: Act, event: RecordedEvent): Act {
  const { node, slow, full, untilDown, tear, rot } = detailOf(event, "disk");
  const outlasts = Boolean(rot) || (untilDown !== true && (Boolean(slow) || Boolean(full)));
  return outlasts || tear === true
    ? { ...act, begins: `${outlasts ? "lasting-disk" : "tear"} ${node}` }
    : act;
}

function otherAct(event: RecordedEvent, node: string): Act | null {
  const { name, detail } = typed(event);
  switch (name) {
    case "cluster":
      return detail.resumed === true ? { kind: "note", title: "Resumed from an earlier recording" } : null;
    case "crash":
      return crashAct(node);
    case "property-broken":
      return { kind: "violation", title: `Property “${detail.name ?? "?"}” is broken` };
    case "workload-failed":
      return { kind: "violation", title: detail.headline ?? "The run has failed" };
    case "note":
      return { kind: "note", title: detail.text ?? "A note" };
    case "pace":
      if (detail.restored === true) return null;
      return { kind: "note", title: `Switched to ${detail.pace === "slow" ? "slow motion" : "real speed"}` };
    case "capacity":
      return { kind: "note", title: capitalised(describeCapacity(capacityIn(detail))) };
    case "compare":
      return { kind: "note", title: comparisonTitle(node, detail.with), isChosen: true, isOperation: true };
    case "disconnected":
      if (detail.ended === true) return downAct(node, "stopped");
      return { kind: "note", title: `The lab lost its connection to ${node}` };
    case "zone-latency":
      return { kind: "note", title: `Latency between zones: ${duration(detail.ms ?? 0)}` };
    case "load":
      return detail.diskFree === undefined ? null : noteAct(event);
    case "end-faults":
      return fault("All faults ended", { ends: [] });
    case "settings":
      return { ...noteAct(event), isOperation: true };
    case "gap":
    case "lease-ended":
    case "stood-still":
      return noteAct(event);
    default:
      return null;
  }
}
