/**
 * Carries out the decision of a start (./start-decision), until the node is refilled.
 *
 * A node that has gone back in time may hold keys whose deletions were purged since, and only its peers know. So it
 * first exchanges records with them. Meanwhile it sends no keys, takes none, and agrees to no purge. If it has missed
 * no purge, it keeps all keys and merges. Otherwise it quarantines those that a purge may have removed.
 *
 * A witness is a peer that has answered, has its data, and has not gone back itself. A key is quarantined only if a
 * witness owns it, and so sends it again if it still exists. That is why a single node keeps its data, and so do nodes
 * that are restored together.
 *
 * After a change of the ring's settings, any node may have a key. So the refill waits until the nodes that have not
 * sent their keys are too few to have acknowledged a write among themselves.
 */
import type { KeyState } from "../../../../clock/dotted.ts";
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import { internal } from "../../../../node/outbox.ts";
import { listed } from "../../../../text/listed.ts";
import type { Actor } from "../actor.ts";
import { Ring } from "../../ring/ring.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { PartOptions } from "../part.ts";
import type { Placements } from "./placements.ts";
import type { PurgeHistory } from "./purge-history.ts";
import type { Quarantine } from "./quarantine.ts";
import { canRefill, hasData, isCounted, isEvicted, type Records, type TopologyRecord } from "./records.ts";
import type { RefillMark, RingSettings, StartDecision } from "./start-decision.ts";
import type { Transition } from "./transitions.ts";

interface StartOptions extends Pick<PartOptions, "node" | "config" | "store"> {
  readonly records: Records;
  readonly placements: Placements;
  readonly quarantine: Quarantine;
  readonly purges: PurgeHistory;
  readonly writer: Actor;
  /** The other members that are alive or suspected. */
  readonly audience: () => readonly NodeId[];
  readonly decision: StartDecision;
  readonly settings: RingSettings;
  /** The settings that the folder records. */
  readonly recorded: RingSettings | undefined;
}

/** The detail of the event "start-decision". */
export type StartReport = Pick<StartDecision, "reasons" | "needsNewName" | "needsRefill"> & {
  readonly oldKeys?: "held back" | "kept" | "set aside";
};

/** A living peer answers well within this time, unless a link is cut. */
const answerTime: TimeMs = 5_000;

const isWhole = (record: TopologyRecord): boolean => canRefill(record) || record.holds === "all";

export class Start {
  /** Null after an ordinary start. */
  report: StartReport | null = null;
  readonly #options: StartOptions;
  #mark: RefillMark | undefined;
  #lateAt: TimeMs = Infinity;
  #isLate = false;
  /** The peers that have had the same records as this node at some time in this life. */
  readonly #answered = new Set<NodeId>();
  readonly #goneBack = new Set<NodeId>();
  /** A key that waits for a silent owner. It spares each tick a search of all keys. */
  #openKey: Key | undefined;

  constructor(options: StartOptions) {
    this.#options = options;
    this.#mark = options.decision.mark;
  }

  /** True until the node knows whether it has missed a purge. */
  get isAsking(): boolean {
    return this.#mark?.lastPurge !== undefined;
  }

  /** True while the node has an older state of its data, or a part of it. */
  get hasGoneBack(): boolean {
    return this.#mark?.cause !== undefined;
  }

  /** To send together with records. */
  get wireFields(): PurgeHistory["wireFields"] & { readonly hasGoneBack?: true } {
    return { ...this.#options.purges.wireFields, ...(this.hasGoneBack && { hasGoneBack: true }) };
  }

  get waitsFor(): readonly string[] {
    if (!this.isAsking) return [];
    const { node, audience } = this.#options;
    const unheard = this.#isLate ? audience().filter((other) => !this.#answered.has(other)) : [];
    if (unheard.length > 0)
      return [
        `${node} has asked ${listed(unheard)} about deletions, and cannot use its old keys without an answer. Check the links between them.`,
      ];
    const absent = this.#silent.filter((other) => !audience().includes(other));
    if (absent.length === 0) return [];
    return [
      `${node} cannot use its old keys before it has asked ${listed(absent)} about deletions. Start each missing node, or evict it if it is gone for good.`,
    ];
  }

  /** Called in the first step of a life, before the node's record changes. */
  begin(fx: ReplicationEffects): void {
    const { decision, settings, recorded, writer, store, purges } = this.#options;
    const { reasons, needsNewName, needsRefill, mark } = decision;
    this.#lateAt = fx.now + answerTime;
    // The folder is of a release that did not number its purges.
    if (recorded === undefined && store.hasPurged && !this.hasGoneBack) purges.addUnlisted(fx);
    const names = ["n", "virtualNodes", "w"] as const;
    if (names.some((name) => recorded?.[name] !== settings[name])) fx.record({ kind: "ring", settings });
    if (mark !== undefined) this.#keep(fx, mark);
    if (needsNewName) writer.startNewActorEpoch(fx);
    if (reasons.length > 0)
      this.#say(fx, { reasons, needsNewName, needsRefill, ...(this.isAsking && { oldKeys: "held back" }) });
  }

  /** After a change of the ring's settings, a node with all its data returns to its place like one of a whole cluster. */
  followRing(fx: ReplicationEffects, transition: Transition): void {
    if (this.#mark?.formerW !== undefined && hasData(this.#own))
      transition(fx, "rebuilding", "changed ring", { holds: "all" });
  }

  heard(fx: ReplicationEffects, from: NodeId, fields: Start["wireFields"]): void {
    this.#options.purges.learn(fx, fields.purges);
    if (fields.hasGoneBack === true) this.#goneBack.add(from);
    else this.#goneBack.delete(from);
  }

  /** Decides about the old keys if enough peers have answered. `agrees`: a peer has the same records as this node. */
  checkOldKeys(
    fx: ReplicationEffects,
    transition: Transition,
    agrees: (node: NodeId) => boolean,
    isSearching: boolean,
  ): void {
    const { audience, records, purges, placements, store, quarantine } = this.#options;
    for (const other of audience()) if (agrees(other)) this.#answered.add(other);
    this.#isLate = fx.now >= this.#lateAt;
    if (audience().some((other) => !this.#answered.has(other))) return;
    // The cluster may consist of nodes that the folder does not know as members.
    if (this.#answered.size === 0 && isSearching) return;
    const { lastPurge = 0, ...checked } = this.#mark!;
    // When a whole cluster comes back, the nodes with data do not count yet.
    const ring = records.all.some(canRefill) ? placements.ring : placements.everybody;
    const hasMissed = purges.last > lastPurge;
    const silent = new Set(this.#silent);
    const mustWait = (nodes: readonly NodeId[]): boolean =>
      !this.#hasWitness(nodes) && nodes.some((node) => silent.has(node));
    if (mustWait(ring.nodes)) return;
    const holders = this.#holdersOn(ring);
    if (hasMissed && silent.size > 0) {
      const isOpen = (key: Key): boolean =>
        purges.mayCover(store.get(key), lastPurge) && mustWait(holders(key));
      if (this.#openKey === undefined || !isOpen(this.#openKey))
        this.#openKey = store.all.keys().find(isOpen);
      if (this.#openKey !== undefined) return;
    }
    const isOld = (key: Key, state: KeyState): boolean =>
      purges.mayCover(state, lastPurge) && this.#hasWitness(holders(key));
    const isOutdated = hasMissed && this.#hasWitness(ring.nodes);
    this.#say(fx, { ...this.report!, oldKeys: isOutdated ? "set aside" : "kept" });
    if (isOutdated) quarantine.take(fx, isOld);
    this.#keep(fx, checked);
    // The new record makes the owners send their keys again at once.
    transition(fx, isCounted(this.#own) ? "rebuilding" : "joining", "lost data");
  }

  /** The nodes for which this node's refill must wait because the ring's settings have changed. */
  formerOwners(hasSent: (node: NodeId) => boolean): readonly NodeId[] {
    const formerW = this.#mark?.formerW;
    if (formerW === undefined) return [];
    const { records } = this.#options;
    const missing = this.#peers.filter((other) => !hasSent(other));
    const lost = records.all.filter((record) => isCounted(record) && !canRefill(record));
    return missing.length + lost.length < formerW ? [] : missing;
  }

  refilled(fx: ReplicationEffects): void {
    if (this.#mark !== undefined && !this.isAsking) this.#keep(fx, undefined);
  }

  get #own(): TopologyRecord {
    return this.#options.records.get(this.#options.node)!;
  }

  /** The other nodes that count, and may still answer. */
  get #peers(): NodeId[] {
    const { node, records } = this.#options;
    return records.all
      .filter((record) => record.node !== node && isCounted(record) && !isEvicted(record))
      .map((record) => record.node);
  }

  get #silent(): NodeId[] {
    return this.#peers.filter((other) => !this.#answered.has(other));
  }

  /** The nodes that have a key if it exists. After a change of the settings, a new owner has it only once it is refilled. */
  #holdersOn(ring: Ring): (key: Key) => readonly NodeId[] {
    const { config, records } = this.#options;
    const former = this.#mark?.formerRing;
    if (former === undefined) return (key) => ring.owners(key, config.n);
    const before = Ring.of(ring.nodes, former.virtualNodes);
    return (key) => [
      ...before.owners(key, former.n),
      ...ring.owners(key, config.n).filter((owner) => records.get(owner)!.holds === undefined),
    ];
  }

  #hasWitness(nodes: readonly NodeId[]): boolean {
    const { records } = this.#options;
    return nodes.some(
      (node) => this.#answered.has(node) && !this.#goneBack.has(node) && isWhole(records.get(node)!),
    );
  }

  #keep(fx: ReplicationEffects, mark: RefillMark | undefined): void {
    this.#mark = mark;
    fx.record({ kind: "refill", mark });
  }

  #say(fx: ReplicationEffects, report: StartReport): void {
    this.report = report;
    fx.local("start-decision", internal, report);
  }
}
