/** Turns the lab's events about processes and disks into steps. */
import { connectionFaults } from "../../faults/connections.ts";
import { faultEvent, type FaultEventName, isActOnNode } from "../../faults/table.ts";
import { partNameOf, partsOfZoneFault } from "../../faults/zone.ts";
import { withoutAbsent } from "../../fields.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import { capacityIn } from "../../overload/capacity.ts";
import type { Action } from "../../scenario/schema.ts";
import { type DetailOf, type EventName, fieldOf, typed } from "../../events/typed.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import type { TimedStep, Warn } from "./types.ts";
import { exitOf, type ProcessExit } from "../../trace/faults/processes.ts";
import { zoneToldBy } from "../../trace/zones.ts";

type DiskChange = Omit<Extract<Action, { readonly name: "disk" }>["value"], "node">;

type LeftOut = FaultEventName<unknown, keyof typeof connectionFaults>;
type SavedElsewhere = "node-added" | "zone-fault" | "partition" | "heal" | "link" | "rule" | "end-rule";
/** The events that need no step of a node. A new fault is not among them, so it needs a case in `#seeOf`. */
type Stepless = Exclude<EventName, FaultEventName> | SavedElsewhere | LeftOut | null;

/** Whether it is the event of a fault, and becomes a step or has a note of its own. */
export const isSavedFault = (name: string): boolean =>
  faultEvent(name) !== undefined && !Object.values(connectionFaults).some(({ events }) => name in events);

interface Machine {
  /** The faults of the disk. They end with the process. */
  disk: DiskChange;
  /** The steps that ended the last process, and when it was gone. */
  ending: TimedStep[];
  exitedAt: TimeMs | null;
}

export function nodeSteps(events: readonly RecordedEvent[], warn: Warn): TimedStep[] {
  const reader = new NodeReader(warn);
  for (const event of events) {
    if (event.name === "request" || event.name.startsWith("hand-")) reader.keepEndings();
    if (event.node === labLane) reader.see(event);
  }
  return [...reader.steps];
}

class NodeReader {
  readonly steps = new Set<TimedStep>();
  readonly #machines = new Map<NodeId, Machine>();
  readonly #warn: Warn;
  readonly #zones = new Map<string, string>();
  /** The events that the step of an act on a zone stands for, until they come. */
  readonly #zoneParts = new Set<string>();

  constructor(warn: Warn) {
    this.#warn = warn;
  }

  see(event: RecordedEvent): void {
    const { at } = event;
    const { name, detail } = typed(event);
    const node = fieldOf(event, "node") as NodeId;
    const machine = this.#machines.get(node);
    const told = zoneToldBy(event);
    if (told !== null) this.#zones.set(...told);
    if (name === "cluster") for (const each of detail.nodes ?? []) this.#add(each as NodeId);
    else if (name === "note") this.#step(at, { name, value: detail.text ?? name });
    else if (name === "capacity") this.#step(at, { name, value: capacityIn(detail) ?? "off" });
    else if (name === "zone-latency") this.#step(at, { name, value: detail.ms ?? 0 });
    else if (name === "zone-fault") this.#hitZone(event, detail);
    else if (this.#zoneParts.delete(partNameOf(event))) {
      if (name !== "restart") return;
      this.#zoneParts.delete(partNameOf({ ...event, name: "kill" }));
      this.#add(node);
    } else if (machine !== undefined) this.#seeOf(node, machine, event);
    else if (name === "node-added") {
      this.#add(node);
      this.#step(at, { name: "add", value: node });
    }
  }

  /** A node that is down for a request or a delivery must not vanish into a quick restart. */
  keepEndings(): void {
    for (const each of this.#machines.values()) if (each.exitedAt !== null) each.ending = [];
  }

  /** An act that has left out a node of its zone becomes one step for each node. */
  #hitZone(event: RecordedEvent, { act, zone, nodes = [] }: DetailOf<"zone-fault">): void {
    const all = [...this.#machines.keys()].filter((node) => this.#zones.get(node) === zone);
    if (act === undefined || zone === undefined || all.length !== nodes.length) return;
    this.#step(event.at, { name: `${act}-zone`, value: zone });
    for (const part of partsOfZoneFault(event)) this.#zoneParts.add(part);
  }

  #seeOf(node: NodeId, machine: Machine, event: RecordedEvent) {
    const { at } = event;
    const { name, detail } = typed(event);
    const exit = exitOf(event);
    if (exit !== undefined) return this.#exited(machine, at, exit);
    // These need the node down, so its kill must not vanish into a quick restart.
    if (name === "wipe" || name === "old-disk") machine.ending = [];
    switch (name) {
      case "kill":
      case "stop":
        machine.ending.push(this.#step(at, { name, value: node }));
        if (name === "stop") machine.ending.at(-1)!.endedAt = Infinity;
        break;
      case "call":
        this.keepEndings();
        this.#step(at, { name, value: { node, request: detail.request } } as Action);
        break;
      case "restart": {
        const clock = detail.clock === "lose" ? "lose" : "keep";
        const begunAt = machine.ending.every(isKill) ? this.#takeEnding(machine, event) : at;
        this.#step(begunAt, { name, value: { node, clock } });
        this.#add(node);
        if (detail.storage !== undefined)
          this.#warn(
            `${node} was restarted with other storage settings. In the scenario, the node keeps its settings.`,
            at,
          );
        break;
      }
      case "node-removed":
        this.#step(this.#takeEnding(machine, event), { name: "remove", value: node }).endedAt = at;
        this.#machines.delete(node);
        break;
      case "disk":
        this.#disk(node, machine, at, detail);
        break;
      case "clock":
        this.#step(at, { name, value: { node, offset: detail.offset ?? 0, drift: detail.drift ?? 0 } });
        break;
      case "disk-copy":
        this.#step(at, { name: "snapshot", value: copyName(node, detail.label) });
        break;
      case "old-disk":
        this.#step(at, { name, value: { node, of: copyName(node, detail.of) } });
        break;
      case "damage":
        this.#warn(
          `The file ${detail.file} of ${node} was damaged. That is left out: a scenario cannot name a file, but "disk: { rot: 1 }" damages a stored value.`,
          at,
        );
        break;
      default:
        if (isActOnNode(name)) this.#step(at, { name, value: node });
        else name satisfies Stepless;
    }
  }

  #add(node: NodeId): void {
    this.#machines.set(node, { disk: {}, ending: [], exitedAt: null });
  }

  #step(at: TimeMs, ...actions: Action[]): TimedStep {
    const step = { at, actions };
    if (actions.length > 0) this.steps.add(step);
    return step;
  }

  /** Takes back the steps that belong to the command of a restart or a removal, and returns when that command began. */
  #takeEnding({ ending, exitedAt }: Machine, act: RecordedEvent): TimeMs {
    if (exitedAt === null || fieldOf(act, "endedProcess") !== true) return act.at;
    for (const step of ending) this.steps.delete(step);
    return ending[0]?.at ?? act.at;
  }

  /** An end that the lab did not ask for came from another terminal, or from a fault of the disk. */
  #exited(machine: Machine, at: TimeMs, { node, isExpected, cause }: ProcessExit): void {
    const isKnown = isExpected || machine.ending.length > 0 || machine.exitedAt !== null;
    machine.exitedAt = at;
    for (const step of machine.ending) if (step.endedAt === Infinity) step.endedAt = at;
    if (isKnown || (cause === "error" && Object.keys(machine.disk).length > 0)) return;
    this.#step(at, { name: cause === "success" ? "stop" : "kill", value: node });
    if (cause === "error") this.#warn(`${node} ended by itself. In the scenario, the node is killed.`, at);
  }

  #disk(node: NodeId, machine: Machine, at: TimeMs, detail: DetailOf<"disk">): void {
    if (detail["power-cut"] === true) {
      machine.ending.push(
        this.#step(at, { name: "disk", value: { node, tear: true } }, { name: "kill", value: node }),
      );
    } else if (detail.heal === true) {
      const { only } = detail;
      const faults = Object.entries(machine.disk);
      const isEnded = ([name]: readonly [string, unknown]) => only === undefined || name in only;
      const ended: DiskChange = Object.fromEntries(faults.filter(isEnded));
      machine.disk = Object.fromEntries(faults.filter((fault) => !isEnded(fault)));
      this.#step(at, ...healed(node, ended));
      if (ended.fail !== undefined)
        this.#warn(
          `A failure of the disk of ${node} was healed. In the scenario, the failure lasts until the node's process ends.`,
          at,
        );
    } else {
      const change = withoutAbsent({
        slow: detail.slow,
        full: detail.full === true || undefined,
        fail: detail.fail as DiskChange["fail"],
      });
      machine.disk = { ...machine.disk, ...change };
      const lasting = change.fail === undefined && { untilDown: true };
      this.#step(at, { name: "disk", value: { node, ...change, ...lasting } });
    }
  }
}

const isKill = ({ actions }: TimedStep) => actions[0]!.name === "kill";

const copyName = (node: NodeId, label: string | undefined) => `${label} of ${node}`.slice(0, 100);

function healed(node: NodeId, { slow, full }: DiskChange): Action[] {
  if (slow === undefined && full === undefined) return [];
  const change = { ...(slow !== undefined && { slow: 0 }), ...(full !== undefined && { full: false }) };
  return [{ name: "disk", value: { node, ...change } }];
}
