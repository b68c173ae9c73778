/**
 * The parts of a node, and the choice of the part that gets a message.
 *
 * Each part has one task and knows other parts only through its arguments. ./replica combines them to a node. All parts
 * start with the data on the disk, and none does anything before the first step.
 */
import type { ReplicationEffects } from "../replication/effects.ts";
import type { ReplicationPart } from "../replication/part.ts";
import { aboutMembership } from "./describe.ts";
import { createRandom } from "../../../random.ts";
import type { StoreOutbox } from "./outbox.ts";
import { LiveView, Topology } from "./topology.ts";
import type { MessageBody, ReplicaConfig, Restored } from "./types.ts";
import { noRarePaths } from "../../../buggify.ts";
import type { Key, TimeMs } from "../../../ids.ts";
import { Membership } from "../membership/membership.ts";
import { AntiEntropy } from "../replication/anti-entropy.ts";
import type { AntiEntropyMessage } from "../replication/anti-entropy/messages.ts";
import { Cleanup } from "../replication/cleanup.ts";
import { TombstoneAges } from "../replication/purge/ages.ts";
import { Coordinator } from "../replication/coordinator.ts";
import type { CoordinatorOptions } from "../replication/coordinator-options.ts";
import { Handover } from "../replication/handover.ts";
import { HintedHandoff } from "../replication/hinted-handoff.ts";
import { FormerMembers } from "../replication/purge/former-members.ts";
import { TombstonePurge } from "../replication/purge.ts";
import { KeyStore } from "../replication/key-store.ts";
import { Memory } from "../replication/memory.ts";
import { MissedPurges } from "../replication/rebalance/missed-purges.ts";
import { OldCopy } from "../replication/rebalance/old-copy.ts";
import { Rebalancer } from "../replication/rebalance/rebalancer.ts";
import { Placements } from "../replication/rebalance/placements.ts";
import { SeedReports } from "../replication/rebalance/seed-reports.ts";
import { Seeds } from "../replication/rebalance/seeds.ts";
import { Quarantine } from "../replication/rebalance/quarantine.ts";
import { PurgeHistory } from "../replication/rebalance/purge-history.ts";
import { HeldRows } from "../replication/rebalance/held-rows.ts";
import { ResyncWaits } from "../replication/rebalance/resync-waits.ts";
import { Witnesses } from "../replication/rebalance/witnesses.ts";
import { Start } from "../replication/rebalance/start.ts";
import { decideStart } from "../replication/rebalance/start-decision.ts";
import { Records } from "../replication/rebalance/records.ts";
import { ZoneChanges } from "../replication/rebalance/zone-changes.ts";
import { OperationLog } from "../replication/operation-log.ts";
import { problemOf } from "../replication/quorum.ts";
import { problemOfSettings, replicationDefaults } from "../replication/settings.ts";
import { Actor } from "../replication/actor.ts";
import type { ClusterView, ReplicationConfig } from "../replication/types.ts";

/** The most that a coordinator needs: a causal read asks, asks again for a write that was under way, and repairs. */
const roundTripsOfRequest = 3;

export class Parts {
  /** All parts of replication share this object. */
  readonly config: ReplicationConfig;
  readonly membership: Membership;
  readonly topology: Topology;
  readonly view: ClusterView;
  readonly store: KeyStore;
  readonly memory: Memory;
  readonly operations: OperationLog;
  readonly coordinator: Coordinator;
  readonly hints: HintedHandoff;
  readonly records: Records;
  readonly placements: Placements;
  readonly handover: Handover;
  readonly seeds: Seeds;
  readonly rebalancer: Rebalancer;
  readonly start: Start;
  readonly oldCopy: OldCopy;
  readonly zoneChanges: ZoneChanges;
  readonly missed: MissedPurges;
  readonly purge: TombstonePurge;
  readonly formerMembers: FormerMembers;
  readonly antiEntropy: AntiEntropy;
  readonly cleanup: Cleanup;
  readonly ages: TombstoneAges;
  readonly #configuredTimeout: TimeMs;
  readonly #byKind = new Map<string, ReplicationPart>();

  /** Throws a RangeError when the configuration is not valid. */
  constructor(
    config: ReplicaConfig,
    restored: Restored,
    out: StoreOutbox,
    now: TimeMs,
    awaits: CoordinatorOptions["awaits"],
  ) {
    const { stamps } = out;
    const replication = replicationOf(config);
    this.config = replication;
    this.#configuredTimeout = replication.requestTimeout;
    const { node, address, seeds, life, zone } = config;
    const { conflicts, tombstones } = replication;
    this.store = new KeyStore(restored.keys, {
      conflicts,
      tombstones,
      wall: now,
      n: replication.n,
      provenanceOf: restored.provenanceOf,
      ...(restored.forgotten && { forgotten: restored.forgotten }),
    });
    const memory = new Memory(node, this.store, (key) => held.has(key));
    this.memory = memory;
    this.operations = new OperationLog(node, restored.operations, config.skipsMessages !== true);
    const members = config.gossip ? restored.members : [];
    this.membership = new Membership({
      config: config.membership,
      node,
      address,
      incarnation: restored.incarnation,
      members,
      seeds,
      hasPlace: (other) => this.records.hasPlace(other),
      random: createRandom(config.seed),
      rare: config.rare ?? noRarePaths,
      now,
    });
    this.topology = new Topology(node);
    this.records = new Records(restored.topology);
    this.placements = new Placements(this.records, config.virtualNodes, replication, zone !== undefined);
    this.zoneChanges = new ZoneChanges(node, zone, this.records);
    const view = new LiveView(node, this);
    this.view = view;
    const common = { node, config: replication, view, store: this.store };
    this.hints = new HintedHandoff({ ...common, restored: restored.hints });
    const held: HeldRows = new HeldRows({ ...common, hints: this.hints, restored: restored.held ?? [] });
    const { isUnflushed = false } = restored;
    const hasServed = restored.logIndex > 0 || this.store.all.size > 0;
    const unique = createRandom(config.seed + life)() * 2 ** 32;
    const writer = new Actor({
      node,
      store: this.store,
      restored: restored.writer ?? null,
      names: restored.actors,
      unique,
      // Without a reliable clock, the node writes under a new name from the start. So all dots with the old name are
      // from earlier lives.
      counter:
        (restored.clock === null && hasServed) || isUnflushed ? Infinity : (restored.clock?.[node] ?? 0),
    });
    this.coordinator = new Coordinator({
      ...common,
      writer: writer.names,
      memory,
      operations: this.operations,
      hints: this.hints,
      awaits,
    });
    const missed = new MissedPurges(node, this.records, restored.missed);
    this.missed = missed;
    const ring = { ...common, address, records: this.records, placements: this.placements };
    this.handover = new Handover(ring);
    const quarantine = new Quarantine({
      ...common,
      hints: this.hints,
      restored: restored.quarantined ?? null,
    });
    const otherSeeds = config.gossip ? seeds.filter((seed) => seed !== address) : [];
    this.seeds = new Seeds(otherSeeds, this.records, (seed) =>
      out.send({ node: null, address: seed }, { kind: "PING", sequence: 0, rumours: [] }, aboutMembership),
    );
    const purges = new PurgeHistory(this.store.purgedKeys, restored.purges);
    const withoutZone = { n: replication.n, virtualNodes: config.virtualNodes, w: replication.w };
    const settings = zone === undefined ? withoutZone : { ...withoutZone, zone };
    const { clock, rebuild: isEmptied = false, refill: mark, ring: recorded } = restored;
    const decision = decideStart(
      {
        hasServed,
        hasClock: clock !== null,
        isEmptied,
        hasHeldRows: !held.isEmpty,
        isUnflushed,
        mark,
        // The releases that recorded no settings had no zones.
        ring: recorded ?? (restored.topology.length > 0 ? withoutZone : undefined),
      },
      settings,
    );
    const audience = () => this.topology.reachable;
    const witnesses = new Witnesses({ ...ring, purges, audience });
    const recovery = { ...ring, quarantine, held, purges, witnesses, writer, audience };
    this.start = new Start({ ...recovery, decision, settings, recorded });
    this.oldCopy = new OldCopy({
      ...common,
      purges,
      mayBeOld: this.records.get(node) !== undefined && !isEmptied && mark?.lastPurge === undefined,
      extent:
        decision.hasLost || isUnflushed
          ? null
          : { index: restored.logIndex, counter: clock?.[node] ?? Infinity },
      audience,
      now,
    });
    this.rebalancer = new Rebalancer({
      ...recovery,
      oldCopy: this.oldCopy,
      abandonWork: (fx) => {
        this.coordinator.abandon(fx);
        this.antiEntropy.abandon(fx);
      },
      zone,
      zoneChanges: this.zoneChanges,
      handover: this.handover,
      missed,
      start: this.start,
      waits: new ResyncWaits(node),
      disk: (unique >>> 0).toString(36),
      isAlone: !config.gossip || (seeds.every((seed) => seed === address) && members.length === 0),
      seeds: this.seeds,
      seedReports: new SeedReports({ node, records: this.records, seeds: this.seeds, audience }),
      clusterAge: config.clusterAge,
      hasServed,
      hasLost: decision.hasLost,
    });
    this.ages = new TombstoneAges(restored.ages ?? [], restored.logIndex, replication.tombstoneLifetime, now);
    const { provenanceOf } = restored;
    const ageOf = (key: Key) => this.ages.of(provenanceOf?.(key)?.index ?? Infinity);
    this.purge = new TombstonePurge({
      ...common,
      hasHint: (key) => this.hints.has(key) || held.has(key),
      missed,
      purges,
      now,
      ageOf,
    });
    this.cleanup = new Cleanup({
      ...ring,
      purge: this.purge,
      names: writer.names,
      keyBytes: config.keyBytes,
      durability: config.durability ?? "synced",
      life,
    });
    this.formerMembers = new FormerMembers({ ...common, stamps, now });
    // Its own random sequence, so that comparisons do not change the random numbers of membership.
    const random = createRandom(config.seed + 1);
    this.antiEntropy = new AntiEntropy({ ...common, life, random, now });
    const receivers = [
      this.coordinator,
      this.hints,
      this.handover,
      this.rebalancer,
      this.purge,
      this.antiEntropy,
    ];
    for (const part of receivers) for (const kind of part.kinds) this.#byKind.set(kind, part);
  }

  /** Links take this long for a message and its answer from now on; 0 at real speed. */
  allowFor(roundTrip: TimeMs): void {
    const requestTimeout = Math.max(this.#configuredTimeout, roundTripsOfRequest * roundTrip);
    Object.assign(this.config, { requestTimeout, roundTrip });
  }

  /** The part of replication that handles a message of this kind. */
  for(kind: string, body: MessageBody): Pick<ReplicationPart, "receive"> | undefined {
    const part = this.#byKind.get(kind);
    return part === this.antiEntropy && this.cleanup.handles(body as AntiEntropyMessage)
      ? this.cleanup
      : part;
  }

  /**
   * When the next part of replication is due; Infinity when none is. Here and in `tick` the parts are named one by
   * one, because in a loop over a list, JavaScript engines would look up each property again in every step.
   */
  get deadline(): TimeMs {
    return Math.min(
      this.coordinator.deadline,
      this.oldCopy.deadline,
      this.hints.deadline,
      this.handover.deadline,
      this.rebalancer.deadline,
      this.purge.deadline,
      this.formerMembers.deadline,
      this.antiEntropy.deadline,
      this.cleanup.deadline,
      this.purge.hasCandidates ? this.ages.deadline : Infinity,
    );
  }

  tick(fx: ReplicationEffects): void {
    this.coordinator.tick(fx);
    this.hints.tick(fx);
    this.handover.tick(fx);
    this.rebalancer.tick(fx);
    this.purge.tick(fx);
    this.formerMembers.tick(fx);
    this.antiEntropy.tick(fx);
    this.cleanup.tick(fx);
    if (this.purge.hasCandidates) this.ages.tick(fx);
  }
}

function replicationOf(config: ReplicaConfig): ReplicationConfig {
  const replication = { ...replicationDefaults, ...config.replication, roundTrip: 0 };
  const problem =
    problemOf(replication, Infinity) ?? problemOfSettings(replication, replication.requestTimeout);
  if (problem !== null) throw new RangeError(problem);
  return replication;
}
