/**
 * Carries out the decision of a start (./start-decision), until the node is refilled.
 *
 * A node that has gone back in time may hold keys whose deletions were purged since, and only its peers know. So it
 * first exchanges records with them. Meanwhile it sends no keys, takes none, and agrees to no purge. If it has missed
 * no purge, it keeps all keys and merges. Otherwise it quarantines those that a purge may have removed.
 *
 * A key is quarantined only if a witness (./witnesses) owns it, and so sends it again if it still exists. That is why a
 * single node keeps its data, and so do nodes that are restored together. It is taken back if its witnesses are lost.
 *
 * After `rebuild`, the same rules apply to each held row (./held-rows), but the node takes writes meanwhile. A node
 * that leaves cannot wait for the other owners, so it takes back the rows that no missed purge can cover.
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
import type { HeldRow, Purges } from "../types.ts";
import type { Fate, HeldRows } from "./held-rows.ts";
import type { Rollback } from "./old-copy.ts";
import type { Placements } from "./placements.ts";
import type { PurgeHistory } from "./purge-history.ts";
import type { Quarantine } from "./quarantine.ts";
import { canRefill, hasData, isCounted, isEvicted, type Records, type TopologyRecord } from "./records.ts";
import type { RefillMark, RingSettings, StartDecision } from "./start-decision.ts";
import type { Transition } from "./transitions.ts";
import { mayLackAfter } from "./unsourced-moves.ts";
import type { Witnesses } from "./witnesses.ts";

interface StartOptions extends Pick<PartOptions, "node" | "config" | "store"> {
  readonly records: Records;
  readonly placements: Placements;
  readonly quarantine: Quarantine;
  readonly purges: PurgeHistory;
  readonly witnesses: Witnesses;
  readonly held: HeldRows;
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
  /** Some ranges had no other replica to resync from. */
  readonly mayLackWrites?: true;
  /** In addition, the node had no intact key of its own. */
  readonly hasLostAll?: true;
  /** No event is emitted for this alone. */
  readonly isResynced?: true;
};

/** A living peer answers well within this time, unless a link is cut. */
const answerTime: TimeMs = 5_000;

export class Start {
  /** Null after an ordinary start. */
  report: StartReport | null = null;
  readonly #options: StartOptions;
  #mark: RefillMark | undefined;
  #lateAt: TimeMs = Infinity;
  #isLate = false;
  /** True when damage has left the node without any key. */
  #hasNoKeys = false;
  /** The facts with which the held and quarantined rows were last reviewed. */
  #reviewed = "";
  /** True when that review has left a key of this node's ranges waiting. */
  #isOwnKeyWaiting = false;
  /** What the reviews have found, until it is reported. */
  #findings: Partial<StartReport> = {};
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

  /** True while the fate of some keys of earlier lives is open. */
  get hasOldKeys(): boolean {
    return this.isAsking || !this.#options.held.isEmpty || this.#options.quarantine.hasData;
  }

  /** The number of these keys. */
  get withheld(): number {
    const { store, held, quarantine } = this.#options;
    return held.size + quarantine.size + (this.isAsking ? store.all.size : 0);
  }

  /** True while the node lacks or withholds keys of its own ranges. */
  get isPartial(): boolean {
    return this.hasGoneBack || (!this.#options.held.isEmpty && this.#isOwnKeyWaiting);
  }

  /** True while the node has an older state of its data, or a part of it. */
  get hasGoneBack(): boolean {
    return this.#mark?.cause !== undefined;
  }

  /** True from a start with other settings of the ring until the node is refilled. */
  get isRingChanged(): boolean {
    return this.#mark?.formerW !== undefined;
  }

  /** True while a resync of another node from this one would miss keys that may come into use. */
  get holdsKeysBack(): boolean {
    const { held } = this.#options;
    return (
      this.isAsking || (!held.isEmpty && !hasData(this.#own) && (held.isReviewing || this.#isOwnKeyWaiting))
    );
  }

  /** To send together with records. */
  get wireFields(): { readonly purges: Purges; readonly hasGoneBack?: true } {
    return { purges: this.#options.purges.known, ...(this.isPartial && { hasGoneBack: true }) };
  }

  /** The peers that this node waits for while it is asking. */
  get awaited(): readonly NodeId[] {
    return this.#unheard.length > 0 ? this.#unheard : this.#silent;
  }

  get waitsFor(): readonly string[] {
    if (!this.isAsking) return [];
    const { node, audience } = this.#options;
    const unheard = this.#isLate ? this.#unheard : [];
    if (unheard.length > 0)
      return [
        `${node} has asked ${listed(unheard)} about deletions, and cannot use its old keys without a response. Check the links between them.`,
      ];
    const absent = this.#silent.filter((other) => !audience().includes(other));
    if (absent.length === 0) return [];
    return [
      `${node} cannot use its old keys before it has asked ${listed(absent)} about deletions. Start each missing node, or evict it if it is gone for good.`,
    ];
  }

  /** Called in the first step of a life, before the node's record changes. */
  begin(fx: ReplicationEffects): void {
    const { decision, settings, recorded, writer, config, purges, held } = this.#options;
    const { reasons, needsNewName, needsRefill, mark } = decision;
    this.#lateAt = fx.now + answerTime;
    // Without tombstones, each delete is a purge that no history counts. After a loss, the peers do the counting.
    if (config.tombstones && purges.isBehindDisk) {
      if (decision.hasLost) purges.save(fx);
      else purges.addUnlisted(fx);
    }
    const names = ["n", "virtualNodes", "w", "zone"] as const;
    if (names.some((name) => recorded?.[name] !== settings[name])) fx.record({ kind: "ring", settings });
    if (mark !== undefined) this.#keep(fx, mark);
    if (needsNewName) writer.startNewActorEpoch(fx);
    const isEmpty = held.isEmpty && this.#options.store.all.size === 0 && !this.#options.quarantine.hasData;
    this.#hasNoKeys = decision.hasLost && isEmpty && !reasons.includes("restore");
    const isHolding = this.isAsking || !held.isEmpty;
    if (reasons.length > 0)
      this.#say(fx, { reasons, needsNewName, needsRefill, ...(isHolding && { oldKeys: "held back" }) });
  }

  /** A peer has shown that the directory is an old copy (./old-copy). The node continues as if its start had known. */
  wentBack(fx: ReplicationEffects, { lastPurge }: Rollback): void {
    const cause = this.#mark?.cause ?? "old copy";
    const isAsking = lastPurge !== undefined;
    this.#keep(fx, { ...(isAsking && { lastPurge }), ...this.#mark, cause });
    this.#lateAt = fx.now + answerTime;
    this.#options.writer.startNewActorEpoch(fx);
    const reasons = [...new Set([...(this.report?.reasons ?? []), cause])];
    const oldKeys = this.isAsking ? "held back" : "kept";
    this.#say(fx, { reasons, needsNewName: true, needsRefill: true, oldKeys });
  }

  /**
   * After a change of the ring's settings, a node with all its data returns to its place like one of a whole cluster.
   * Any other only announces its zone.
   */
  followRing(fx: ReplicationEffects, transition: Transition): void {
    const own = this.#own;
    if (this.isRingChanged && hasData(own)) transition(fx, "rebuilding", "changed ring", { holds: "all" });
    else if (own.zone !== this.#options.settings.zone)
      transition(fx, own.phase, "changed ring", { holds: own.holds });
  }

  /** Decides about old keys as far as the peers have answered. `agrees`: a peer has the same records as this node. */
  checkOldKeys(
    fx: ReplicationEffects,
    transition: Transition,
    agrees: (node: NodeId) => boolean,
    isSearching: boolean,
    wantsToLeave: boolean,
  ): void {
    const { witnesses, held, quarantine, records, purges, audience } = this.#options;
    if (this.isAsking || !held.isEmpty) witnesses.noteAnswers(agrees);
    // The cluster may consist of nodes that the folder does not know as members.
    const mayFindCluster = isSearching && !witnesses.hasAnyAnswered;
    if (this.isAsking) this.#checkStoredKeys(fx, transition, mayFindCluster);
    if (this.isAsking) return;
    const revisions = [records.revision, witnesses.revision, purges.unsourced.length];
    const facts = [...revisions, mayFindCluster, wantsToLeave, ...audience()].join();
    if (facts !== this.#reviewed) {
      this.#reviewed = facts;
      this.#isOwnKeyWaiting = false;
      held.review();
      if (quarantine.hasData && this.#own.phase === "rebuilding" && !mayFindCluster)
        this.restoreLastCopies(fx);
    }
    if (held.isEmpty) return;
    held.tick(fx, this.#judgeOfHeldRows(mayFindCluster && !records.all.some(canRefill), wantsToLeave));
    if (held.isEmpty) this.#add(fx, { oldKeys: "kept", ...this.#findings });
  }

  /** Takes back the quarantined keys that no other owner has sent, or can send. */
  restoreLastCopies(fx: ReplicationEffects): void {
    const { node, quarantine, witnesses } = this.#options;
    // A node that has joined got its keys from their former owners.
    const holders = this.#holdersOn(this.#own.phase === "entering" ? this.#ring.without(node) : this.#ring);
    const isLastCopy = (key: Key): boolean => !holders(key).some((holder) => witnesses.isSource(holder));
    if (quarantine.restoreLastCopies(fx, isLastCopy))
      this.#add(fx, { mayLackWrites: true, ...(!quarantine.hasData && { oldKeys: "kept" }) });
  }

  #judgeOfHeldRows(isRingUnknown: boolean, wantsToLeave: boolean): (row: HeldRow) => Fate {
    const { node, witnesses, audience } = this.#options;
    const holdersOf = this.#holdersOn(this.#ring);
    // With R + W ≤ N, a resync ends without the owners that are down. Anti-entropy brings their keys later.
    const hasTold = (peer: NodeId): boolean =>
      witnesses.isWitness(peer) &&
      (witnesses.hasSupplied(peer) || (hasData(this.#own) && audience().includes(peer)));
    const mayHandOver = wantsToLeave && hasData(this.#own) && witnesses.hasAnyWitness;
    return ({ key, state, lastPurge }) => {
      const mayBePurged = (): boolean => witnesses.purgedSince(lastPurge)?.(state) === true;
      // A peer that was resynced while this row was held back may lack the key for just that reason.
      const holders = holdersOf(key).filter((holder) => !witnesses.hasLostData(holder));
      if (holders.some(hasTold)) {
        if (!mayBePurged()) return "keep";
        this.#findings = { ...this.#findings, oldKeys: "set aside" };
        return "drop";
      }
      const mayBeTold =
        isRingUnknown || holders.some((peer) => witnesses.isSource(peer) || witnesses.isSilent(peer));
      if (mayBeTold && (!mayHandOver || mayBePurged())) {
        this.#isOwnKeyWaiting ||= holders.includes(node);
        return "wait";
      }
      this.#findings = { ...this.#findings, mayLackWrites: true };
      return "keep";
    };
  }

  #checkStoredKeys(fx: ReplicationEffects, transition: Transition, mayFindCluster: boolean): void {
    const { witnesses, store, quarantine, purges } = this.#options;
    this.#isLate = fx.now >= this.#lateAt;
    if (this.#unheard.length > 0 || mayFindCluster) return;
    const { lastPurge = 0, ...checked } = this.#mark!;
    const ring = this.#ring;
    const mayBePurged = witnesses.purgedSince(lastPurge);
    const hasMissed = mayBePurged !== null;
    const silent = new Set(this.#silent);
    const mustWait = (nodes: readonly NodeId[]): boolean =>
      !this.#hasWitness(nodes) && nodes.some((node) => silent.has(node));
    if (mustWait(ring.nodes)) return;
    const holders = this.#holdersOn(ring);
    if (hasMissed && silent.size > 0) {
      const isOpen = (key: Key): boolean => mayBePurged(store.get(key)) && mustWait(holders(key));
      if (this.#openKey === undefined || !isOpen(this.#openKey))
        this.#openKey = store.all.keys().find(isOpen);
      if (this.#openKey !== undefined) return;
    }
    const isOld = (key: Key, state: KeyState): boolean =>
      hasMissed && mayBePurged(state) && this.#hasWitness(holders(key));
    const isOutdated = hasMissed && this.#hasWitness(ring.nodes);
    const keepsLastCopy =
      hasMissed &&
      purges.unsourced.length > 0 &&
      store.all.entries().some(([key, state]) => mayBePurged(state) && !isOld(key, state));
    this.#add(fx, {
      oldKeys: isOutdated ? "set aside" : "kept",
      ...(keepsLastCopy && { mayLackWrites: true }),
    });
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

  /**
   * The owners for which the resync must wait, because its end would drop rows that nobody has sent again. This matters
   * only with R + W ≤ N, where it would otherwise end after a timeout. Held rows can outlast it if their owners are down.
   */
  get awaitedSuppliers(): readonly NodeId[] {
    const { quarantine, held, witnesses, audience } = this.#options;
    if (!quarantine.hasData && (held.isEmpty || witnesses.purgedSince(held.lastPurge) === null)) return [];
    const isAwaited = (owner: NodeId): boolean =>
      quarantine.hasData
        ? witnesses.isSource(owner)
        : witnesses.isWitness(owner) && audience().includes(owner);
    return [...new Set(this.#unsuppliedRanges.flat())].filter(isAwaited).sort();
  }

  /** `wasResync`: the node has kept its place, and has not joined. */
  refilled(fx: ReplicationEffects, wasResync: boolean): void {
    const { decision, witnesses } = this.#options;
    const isAlone = (owners: readonly NodeId[]): boolean =>
      !owners.some((owner) => witnesses.isSource(owner));
    const isNews = wasResync && (decision.hasLost || this.hasGoneBack) && this.report?.mayLackWrites !== true;
    if (this.report !== null) this.report = { ...this.report, isResynced: true };
    // A node that has lost its list of members too begins alone. With N > 1, its replicas may still find it.
    const isFinal = wasResync && (this.#options.config.n === 1 || this.#options.records.all.length > 1);
    const hasLostAll = this.#hasNoKeys && isFinal;
    this.#hasNoKeys &&= !wasResync;
    if ((isNews || hasLostAll) && this.#unsuppliedRanges.some(isAlone))
      this.#add(fx, { mayLackWrites: true, ...(hasLostAll && { hasLostAll }) });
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
    return this.#peers.filter((other) => !this.#options.witnesses.hasAnswered(other));
  }

  /** The owners of each of this node's ranges for which no other owner has sent all its keys. */
  get #unsuppliedRanges(): (readonly NodeId[])[] {
    const { node, config, placements, witnesses } = this.#options;
    const { ring } = placements;
    return ring.points
      .map(({ position }) => ring.ownersAt(position, config.n))
      .filter((owners) => owners.includes(node) && !owners.some((owner) => witnesses.hasSupplied(owner)));
  }

  /** The reachable peers that have not answered. */
  get #unheard(): NodeId[] {
    const { audience, witnesses } = this.#options;
    return audience().filter((other) => !witnesses.hasAnswered(other));
  }

  /** When a whole cluster comes back, the nodes with data do not count yet. */
  get #ring(): Ring {
    const { records, placements } = this.#options;
    return records.all.some(canRefill) ? placements.ring : placements.everybody;
  }

  /** The nodes that have a key if it exists. */
  #holdersOn(ring: Ring): (key: Key) => readonly NodeId[] {
    const { node, config, purges, placements } = this.#options;
    const ownersOf = this.#ownersOn(ring);
    const mayLack = mayLackAfter(purges.unsourced, placements, config.n);
    return (key) => ownersOf(key).filter((owner) => owner === node || !mayLack(owner, key));
  }

  /** After a change of the settings, a new owner counts only once it has resynced. */
  #ownersOn(ring: Ring): (key: Key) => readonly NodeId[] {
    const { config, records } = this.#options;
    const former = this.#mark?.formerRing;
    if (former === undefined) return (key) => ring.owners(key, config.n);
    const before = Ring.of(
      ring.nodes,
      former.virtualNodes,
      former.zone === undefined ? undefined : ring.zones,
    );
    return (key) => [
      ...before.owners(key, former.n),
      ...ring.owners(key, config.n).filter((owner) => records.get(owner)!.holds === undefined),
    ];
  }

  #hasWitness(nodes: readonly NodeId[]): boolean {
    return nodes.some((node) => this.#options.witnesses.isWitness(node));
  }

  #keep(fx: ReplicationEffects, mark: RefillMark | undefined): void {
    this.#mark = mark;
    fx.record({ kind: "refill", mark });
  }

  #add(fx: ReplicationEffects, news: Partial<StartReport>): void {
    this.#say(fx, { reasons: [], needsNewName: false, needsRefill: false, ...this.report, ...news });
  }

  #say(fx: ReplicationEffects, report: StartReport): void {
    this.report = report;
    fx.local("start-decision", internal, report);
  }
}
