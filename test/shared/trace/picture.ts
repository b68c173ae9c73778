/**
 * What the window would show of a simulated cluster, held against the cluster itself: the one place where the picture
 * is compared with the truth. Everything shown is derived from events; everything true is read off the machines.
 */
import { expect } from "vitest";
import { formatDot, type KeyState } from "../../../shared/clock/dotted.ts";
import { asKey, type Key, type TimeMs } from "../../../shared/ids.ts";
import type { Machine } from "../../../shared/simulation/machines.ts";
import { bands, bandsUntil } from "../../../shared/trace/faults/bands.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import { pairsOf, proofOf } from "../../../shared/kinds/store/trace/conflict.ts";
import { dottedCopiesAt } from "../../../shared/kinds/store/trace/replicas/key-history.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { isCounted, type TopologyRecord } from "../../../shared/kinds/store/replication/rebalance/records.ts";
import { Ring } from "../../../shared/kinds/store/ring/ring.ts";
import type { Replication } from "../../../shared/kinds/store/trace/owners.ts";
import { flowOf } from "../../../shared/kinds/store/trace/flow.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { modelAt, type SessionModel } from "../../../shared/trace/state/model.ts";
import { SessionIndex } from "../../../shared/trace/state/session-index.ts";
import { isKeyComplete, addEarlierEvents } from "../../../shared/trace/search/subjects.ts";
import type { SimulatedLab } from "../simulation/lab.ts";
import { countedIn } from "../kinds/store/trace/counted.ts";
import { storm, type StormOptions } from "../simulation/storm.ts";
import { replicaOf } from "../../../shared/kinds/store/simulation/adapter.ts";

/** Which links were cut, from a moment on. */
interface Cuts {
  readonly at: number;
  readonly links: ReadonlySet<string>;
}

/** Plays a storm and compares all there is to compare; says how often there was something to see. */
export function seenIn(options: Omit<StormOptions, "changes" | "watch">): Picture["seen"] {
  let picture: Picture | undefined;
  const watch = (lab: SimulatedLab) => (picture ??= new Picture(lab)).check();
  try {
    storm({ ...options, changes: true, watch });
    picture!.checkLateComer();
    picture!.checkCopies();
    picture!.checkReasons();
    picture!.checkQuorums(Math.floor(Math.min(3, options.nodes) / 2) + 1);
  } catch (error) {
    throw new Error(`seed ${options.seed}: ${(error as Error).message}`, { cause: error });
  }
  return picture!.seen;
}

const statusOf = ({ status, leaveFailure }: Machine) => (leaveFailure === null ? status : "leave failed");

/** Somebody opens the session after so many checks. */
const lateEvery = 50;

class Picture {
  readonly eventLog = new EventLog();
  /** How often each kind of thing was compared where there was something to see. */
  readonly seen: Record<string, number> = {};
  readonly #lab: SimulatedLab;
  readonly #cuts: Cuts[] = [];
  readonly #index = new SessionIndex({ delayMs: 500, interval: 300 });
  /** What an old disk holds is not known until its node has started on it. */
  readonly #withUnreadDisk = new Set<string>();
  #told = 0;
  #checks = 0;

  constructor(lab: SimulatedLab) {
    this.#lab = lab;
  }

  /** Panels and bands of this moment. */
  check(): void {
    const { events, world } = this.#lab;
    const recorded = events
      .slice(this.#told)
      .map((event, index) => ({ ...event, id: this.#told + index + 1 }));
    this.eventLog.append(recorded);
    this.#index.take(recorded);
    this.#told = events.length;
    for (const { name, node, detail } of recorded) {
      if (name === "old-disk") this.#withUnreadDisk.add(detail!["node"] as string);
      if (name === "recovered") this.#withUnreadDisk.delete(node);
    }
    const model = modelAt(this.eventLog, null);
    const machines = world.machines.all();
    const at = `at ${this.#lab.ms} ms`;
    const cut = this.#trueCuts();
    this.#cuts.push({ at: world.time.now, links: new Set(cut) });
    this.#same(`links that are cut, ${at}`, cutIn(model), cut);
    const open = bands(this.eventLog).filter(({ to }) => to === null);
    const drawn = open.flatMap((band) => {
      if (band.kind === "partition") return band.cut.filter((link) => !(link in band.opened));
      return band.kind === "link" && band.isBlocked ? [band.link] : [];
    });
    this.#same(`links drawn as cut, ${at}`, [...new Set(drawn)], cut);
    const statuses = machines.map((machine) => `${machine.node} ${shownAs(statusOf(machine))}`);
    const shown = [...model.nodes.values()].filter(({ status }) => status !== "removed");
    this.#same(
      `states of nodes, ${at}`,
      shown.map(({ node, status }) => `${node} ${shownAs(status)}`),
      statuses,
    );
    const resting = open.flatMap((band) =>
      (band.kind === "down" && band.how !== "removed") || band.kind === "paused"
        ? [`${band.node} ${band.kind === "paused" ? "paused" : band.how}`]
        : [],
    );
    // While a process starts, its lane goes on as it was.
    const idle = machines.filter(({ status }) => /paused|stopped|killed|failed/.test(status));
    const starting = machines.filter(({ status }) => status === "starting").map(({ node }) => `${node} `);
    this.#same(
      `lanes drawn as down or paused, ${at}`,
      resting.filter((each) => !starting.some((node) => each.startsWith(node))),
      idle.map((machine) => `${machine.node} ${statusOf(machine)}`),
    );
    this.#same(
      `keys in conflict, ${at}`,
      [...model.conflicts.keys()],
      conflictsAmong(machines, model.replication!, this.#withUnreadDisk),
    );
    this.#beliefs(model, machines, at);
    if ((this.#checks += 1) % lateEvery === 0) this.checkLateComer();
  }

  /** Whoever opens the session now sees the same at once, and at every earlier moment when that has been read. */
  checkLateComer(): void {
    const { start, events } = this.#index.keyframes.newest();
    const late = new EventLog(start.opening);
    // The window looks at it before there is anything.
    modelAt(late, null);
    late.append(events, start.keyframe);
    expect(modelAt(late, null), "the present of who comes late").toEqual(modelAt(this.eventLog, null));
    expect(bands(late), "the bands of who comes late").toEqual(bands(this.eventLog));
    while (late.wholeFrom !== null) {
      const [{ id: before }] = late.all as [RecordedEvent];
      const piece = this.#index.keyframes.before(before);
      const from = piece?.from ?? 1;
      late.append(this.eventLog.all.slice(from - 1, before - 1), piece);
      const middle = late.all[Math.floor((before - from) / 2)]!.at;
      const moment = Math.max(middle, late.knownFrom ?? middle);
      expect(modelAt(late, moment), `how it was at ${moment}`).toEqual(modelAt(this.eventLog, moment));
      this.#count("pieces");
    }
    expect(late.all).toEqual(this.eventLog.all);
    for (const share of [0.2, 0.5, 0.8])
      this.#checkPart(this.eventLog.all[Math.floor(share * late.size)]!.at);
  }

  /** Whoever looks at one moment of a long session sees it as it was, without the events before and after. */
  #checkPart(moment: TimeMs): void {
    const { all, last } = this.eventLog;
    const { start, next } = this.#index.keyframes.around(moment);
    if (next === Infinity) return;
    const from = start?.keyframe.from ?? 1;
    const part = new EventLog(start?.opening);
    // Some events of that time were recorded later. A reader also reads on.
    const end = Math.max(next - 1, all.findLastIndex(({ at }) => at <= moment + 200) + 1);
    part.append(all.slice(from - 1, end), start?.keyframe);
    part.goesOnUntil(last);
    expect(part.last).toBe(last);
    const at = Math.max(moment, part.knownFrom ?? moment);
    if (at > moment + 200) return;
    expect(modelAt(part, at), `the part around ${at}`).toEqual(modelAt(this.eventLog, at));
    expect(bandsUntil(bands(part), at), `bands around ${at}`).toEqual(bandsUntil(bands(this.eventLog), at));
    for (const key of modelAt(part, at).keys.keys()) {
      if (!isKeyComplete(part, key))
        addEarlierEvents(
          part,
          key,
          this.#index.ofKey(key, from).map((id) => all[id - 1]!),
        );
      const [held, whole] = [part, this.eventLog].map((each) => dottedCopiesAt(each, key, at).copies);
      expect(held, `copies of ${key} at ${at}`).toEqual(whole);
      this.#count("copies in a part");
    }
  }

  /** The Key panel, for every key there is. */
  checkCopies(): void {
    const machines = this.#lab.world.machines.all();
    const keys = new Set(machines.flatMap((machine) => [...statesOf(machine).keys()]));
    for (const key of keys) {
      const { copies } = dottedCopiesAt(this.eventLog, key, null);
      for (const machine of machines) {
        const held = (statesOf(machine).get(key)?.versions ?? []).map(({ dot }) => formatDot(dot));
        const shown = copies.find(({ node }) => node === machine.node)?.versions.map(({ dot }) => dot) ?? [];
        this.#same(`copy of ${key} on ${machine.node}`, shown, held);
      }
    }
  }

  /** Why there is a conflict: a cut that is named stood between the two when the first of them was written. */
  checkReasons(): void {
    const causality = new Causality(this.eventLog);
    const conflicts = this.eventLog.all.filter(({ name, key }) => name === "conflict" && key !== undefined);
    for (const { key, detail } of conflicts) {
      for (const dots of pairsOf((detail!["dots"] as string[]).slice(0, 3))) {
        const proof = proofOf(this.eventLog, causality, key!, dots);
        for (const [index, { write, blindness }] of (proof?.sides ?? []).entries()) {
          if (blindness.kind !== "apart" || blindness.reason?.kind !== "cut") continue;
          const other = proof!.sides[1 - index]!.write;
          const link = `${other.node}>${write.node}`;
          const last = this.#cuts.findLast(({ at }) => at <= other.at);
          const next = this.#cuts.find(({ at }) => at >= other.at);
          const wasCut = last?.links.has(link) === true || next?.links.has(link) === true;
          expect(wasCut, `${dots.join(" and ")} of ${key}: ${link} was cut at ${other.at}`).toBe(true);
          this.#count("reasons");
        }
      }
    }
  }

  /** Requests that were answered show as many answers as their quorum asks for. */
  checkQuorums(quorum: number): void {
    for (const { name, detail, request } of this.eventLog.all) {
      if (name !== "reply" || detail?.["ok"] !== true || request === undefined) continue;
      const flow = flowOf(this.eventLog, request);
      if (flow === null || flow.reply?.repeated === true) continue;
      expect(countedIn(flow), `answers that made ${flow.op} ${request} done`).toBeGreaterThanOrEqual(quorum);
      this.#count("quorums");
    }
  }

  #beliefs(model: SessionModel, machines: readonly Machine[], at: string): void {
    for (const { node, process, status } of machines) {
      if (process === null || status === "paused" || !process.isIdle) continue;
      const held = replicaOf(process)
        .members()
        .filter((member) => member.node !== node);
      const shown = [...(model.beliefs.get(node) ?? [])].filter(([about]) => about !== node);
      const known = new Set(held.map((member) => member.node));
      this.#same(
        `beliefs of ${node}, ${at}`,
        shown.filter(([about]) => known.has(about)).map(([about, belief]) => `${about} ${belief.status}`),
        held.map((member) => `${member.node} ${member.status}`),
      );
    }
    const silent = machines.filter(({ process }) => process === null).map(({ node }) => node);
    expect(
      silent.filter((node) => model.beliefs.has(node)),
      `opinions of nodes that do not run, ${at}`,
    ).toEqual([]);
  }

  #trueCuts(): string[] {
    const { machines, network } = this.#lab.world;
    const nodes = machines.all().map(({ node }) => node);
    return nodes.flatMap((from) =>
      nodes
        .filter((to) => to !== from && network.link(from, to).settings.blocked)
        .map((to) => `${from}>${to}`),
    );
  }

  #same(what: string, shown: readonly string[], truth: readonly string[]): void {
    if (truth.length > 0) this.#count(what.split(",")[0]!.split(" of ")[0]!);
    const [a, b] = [[...shown].sort(), [...truth].sort()];
    // An assertion of each moment would cost more than the storm.
    if (a.length !== b.length || a.some((each, index) => each !== b[index])) expect(a, what).toEqual(b);
  }

  #count(what: string): void {
    this.seen[what] = (this.seen[what] ?? 0) + 1;
  }
}

const shownAs = (status: string) => (status === "stopping" ? "running" : status);

function cutIn({ links, partition }: SessionModel): string[] {
  const own = [...links].filter(([, settings]) => settings["blocked"] === true).map(([link]) => link);
  return [...new Set([...own, ...(partition?.cut ?? [])])];
}

function statesOf({ disk }: Machine): ReadonlyMap<Key, KeyState> {
  return new Map(
    Array.from(disk.tables.rows("kv", "keys"), ({ key, row }) => [asKey(key), row as unknown as KeyState]),
  );
}

/** The ring of the newest records on any disk. */
function ringOf(machines: readonly Machine[], virtualNodes: number): Ring {
  const records = machines.flatMap(
    ({ disk }) => (disk.tables.row("node", "self", "topology") ?? []) as unknown as TopologyRecord[],
  );
  const newest = new Map(
    records.sort((a, b) => a.version - b.version).map((record) => [record.node, record]),
  );
  const members = machines.flatMap(({ node }) => newest.get(node) ?? []).filter(isCounted);
  return Ring.of(
    members.map(({ node }) => node),
    virtualNodes,
  );
}

function conflictsAmong(
  machines: readonly Machine[],
  { n, virtualNodes }: Replication,
  unread: ReadonlySet<string>,
): Key[] {
  const ring = ringOf(machines, virtualNodes);
  const replicas = machines.filter(({ node, status }) => status !== "stopped" && !unread.has(node));
  const keys = replicas.flatMap((machine) =>
    [...statesOf(machine)]
      .filter(([key, { versions }]) => versions.length > 1 && ring.owners(key, n).includes(machine.node))
      .map(([key]) => key),
  );
  return [...new Set(keys)];
}
