/**
 * The model of availability: whether reads and writes can reach their quorum at a moment, through which nodes, and how
 * many more nodes may fail. Every view and figure that says so reads it.
 *
 * It knows processes, single links, each node's beliefs, forwarding, resyncs, joins and leaves, zones, sloppy quorums,
 * and Raft. A lossy or slow link, a faulty disk, overload, failure detection and an election are doubts. Where the
 * outcome depends on a doubt, the model says that it is unknown, and why.
 *
 * It speaks of requests with the cluster's own settings. A write is a put that needs no read first: a delete without a
 * context, or a write with an Idempotency-Key, may also need the quorum of a read.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import { Cache, oncePer } from "../../../../memoise.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { intervalsAt } from "../../../../trace/faults/in-force.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { Ring } from "../../ring/ring.ts";
import { isAllStrong, isStrongIn } from "../owners.ts";
import { groupOfKey } from "../raft/groups.ts";
import { alikeArcs, rolesIn } from "./arcs.ts";
import { Contacts } from "./contacts.ts";
import { allOf, type Bounds, type Margin, marginOf, oneOf } from "./margin.ts";
import { agreed, type Doubt, type Operation, type Outcome, unknown } from "./outcome.ts";
import { RaftRequests } from "./raft-requests.ts";
import { RingRequests, type Setting } from "./ring-requests.ts";
import { type PossibleRings, possibleRings } from "./rings.ts";
import { type Situation, situationOf } from "./situation.ts";

/** The requests for keys that fare alike. */
export interface Requests {
  /** `entry` is the running node that the client asks. */
  through(entry: NodeId, operation: Operation): Outcome;
  readonly bounds: Bounds;
}

/**
 * A part of the keys: a Raft group, or the arcs of the ring whose owners are interchangeable. The shares of either add up
 * to 1. `requests` are those of one arc, and `counterpartsOf` has the nodes that take a node's place on all of them.
 */
export interface Range {
  readonly share: number;
  readonly requests: Requests;
  readonly counterpartsOf: (node: NodeId) => readonly NodeId[];
}

export type Protocol = "ring" | "raft";

const doubted = (doubt: Doubt): Requests => ({
  through: () => unknown(doubt),
  bounds: { least: -1, most: Infinity, doubt, needed: [] },
});

export class Availability {
  readonly situation: Situation;
  readonly #contacts: Contacts;
  readonly #setting: Setting;
  /** The rings of the nodes that have heard of all moves, and those of all nodes. */
  readonly #known: PossibleRings;
  readonly #possible: PossibleRings;
  readonly #requests = new Map<string, Requests>();
  readonly #ranges: Partial<Record<Protocol, readonly Range[]>> = {};
  readonly #bounds: Partial<Record<Protocol, Bounds>> = {};

  constructor(situation: Situation) {
    const contacts = new Contacts(situation);
    const { running, places } = situation;
    this.situation = situation;
    this.#contacts = contacts;
    this.#known = possibleRings(situation, contacts, []);
    const hasUnaware = places.some(({ unaware }) => unaware.length > 0);
    this.#possible = hasUnaware ? possibleRings(situation, contacts, running) : this.#known;
    const isResyncing = this.#possible.rings.some(({ resyncing }) => resyncing.length > 0);
    this.#setting = {
      situation,
      contacts,
      hasSilence: isResyncing || running.some((node) => contacts.mayWait(node)),
    };
  }

  /** Those that serve keys: the ring unless all keys are strong, and Raft once its groups are formed. */
  get protocols(): readonly Protocol[] {
    const { replication, members } = this.situation;
    if (isAllStrong(replication.consistency)) return ["raft"];
    return members.length > 0 ? ["ring", "raft"] : ["ring"];
  }

  /** Of all keys. */
  get margin(): Margin {
    return marginOf(allOf(this.protocols.map((protocol) => this.boundsOf(protocol))));
  }

  protocolOf(key: Key): Protocol {
    return isStrongIn(this.situation.replication, key) ? "raft" : "ring";
  }

  /** The same object for all keys that fare alike. */
  ofKey(key: Key, protocol = this.protocolOf(key)): Requests {
    if (protocol === "raft") return this.#ofGroup(groupOfKey(this.situation, key));
    return this.#at(Ring.of([]).position(key));
  }

  rangesOf(protocol: Protocol): readonly Range[] {
    return (this.#ranges[protocol] ??= protocol === "ring" ? this.#arcs() : this.#groups());
  }

  boundsOf(protocol: Protocol): Bounds {
    return (this.#bounds[protocol] ??= allOf(
      this.rangesOf(protocol).map(({ requests: { bounds }, counterpartsOf }) => ({
        ...bounds,
        needed: bounds.needed.flatMap(counterpartsOf),
      })),
    ));
  }

  #groups(): Range[] {
    const count = this.situation.splits.length + 1;
    return Array.from({ length: count }, (_, group) => ({
      share: 1 / count,
      requests: this.#ofGroup(group),
      counterpartsOf: (node) => [node],
    }));
  }

  #arcs(): Range[] {
    const nodes = this.#possible.rings.flatMap(({ placements }) => placements.everybody.nodes);
    const ring = Ring.of(nodes, this.situation.replication.virtualNodes);
    const arcs = alikeArcs(
      ring,
      (position) => this.#listsAt(position),
      rolesIn(this.situation, this.#contacts),
    );
    return arcs.map(({ position, ...arc }) => ({ ...arc, requests: this.#at(position) }));
  }

  /** All that decides how the keys at this position fare. The order of the fallback nodes does only if some are silent. */
  #listsAt(position: number): (readonly NodeId[])[] {
    const { replication, isSloppy } = this.situation;
    return this.#possible.rings.flatMap(({ placements }) => {
      const { owners, others = [] } = placements.at(position, replication.n);
      const hasWalk = isSloppy && this.#setting.hasSilence;
      return [owners, ...others, hasWalk ? placements.ring.ownersAt(position, Infinity) : []];
    });
  }

  #ofGroup(group: number): Requests {
    const { situation } = this;
    return this.#once(`group ${group}`, () =>
      situation.members.length === 0
        ? doubted({ kind: "formation" })
        : new RaftRequests(situation, this.#contacts, group),
    );
  }

  #at(position: number): Requests {
    const { hasOtherSettings, places } = this.situation;
    const { rings, doubt } = this.#possible;
    if (hasOtherSettings || rings.length === 0)
      return this.#once("ring", () => doubted(hasOtherSettings ? { kind: "settings" } : doubt!));
    return this.#once(this.#listsAt(position).join(" "), () => {
      const on = (some: PossibleRings): RingRequests[] =>
        some.rings.map((ring) => new RingRequests(this.#setting, ring, position));
      const possible = on(this.#possible);
      const known = this.#known === this.#possible ? possible : on(this.#known);
      return {
        through: (entry, operation) => {
          const isUnaware = places.some(({ unaware }) => unaware.includes(entry));
          const outcomes = (isUnaware ? possible : known).map((each) => each.through(entry, operation));
          return agreed(outcomes, (isUnaware ? this.#possible : this.#known).doubt);
        },
        get bounds(): Bounds {
          return oneOf(
            possible.map(({ bounds }) => bounds),
            doubt,
          );
        },
      };
    });
  }

  /** Adds the doubts about the node that the client asks. */
  #once(name: string, make: () => Requests): Requests {
    const known = this.#requests.get(name);
    if (known !== undefined) return known;
    const { troubled, overloaded } = this.situation;
    const made = make();
    const requests: Requests = {
      through(node, operation) {
        const outcome = made.through(node, operation);
        const trouble = troubled[node];
        if (trouble?.kind === "starting" || trouble?.kind === "unheard") return unknown(trouble);
        const doubt = overloaded.includes(node) ? ({ kind: "overload", node } as const) : trouble;
        return outcome.is === "failing" || doubt === undefined ? outcome : unknown(doubt);
      },
      get bounds(): Bounds {
        return made.bounds;
      },
    };
    this.#requests.set(name, requests);
    return requests;
  }
}

const models = new Cache<Availability>(32);

/** Equal situations share one model, with all that it has worked out. */
export const availabilityIn = (situation: Situation): Availability =>
  models.of(JSON.stringify(situation), () => new Availability(situation));

const known = oncePer((_model: SessionModel): { found?: Availability | null } => ({}));

/** At the moment of a model of this event log. Null unless the session has a cluster of the store. */
export function availabilityAt(eventLog: EventLog, model: SessionModel): Availability | null {
  const kept = known(model);
  if (kept.found !== undefined) return kept.found;
  const situation = situationOf(model, intervalsAt(eventLog, { at: model.at, id: Infinity }));
  return (kept.found = situation && availabilityIn(situation));
}
