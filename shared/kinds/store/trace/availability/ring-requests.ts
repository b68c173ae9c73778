/**
 * The requests for the keys of one placement, as ../../replication/coordinator.ts carries them out: which node gets a
 * forwarded request, and whose responses count.
 *
 * A coordinator is never worse off when a node responds than when it is skipped, or when it is skipped than when it is
 * silent. So a quorum is counted twice, at best and at worst. Forwarding has no such order, and each target is followed.
 */
import type { NodeId } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import { holdersNeededBy } from "../../replication/quorum.ts";
import { fallbacksOn, nearestFirst } from "../../replication/reach.ts";
import type { Placement } from "../../replication/types.ts";
import { type Assumption, atBest, atWorst, type Contacts, type Reply } from "./contacts.ts";
import { allOf, type Bounds, boundsOf, type Team } from "./margin.ts";
import { agreed, type Doubt, failing, type Operation, operations, type Outcome } from "./outcome.ts";
import type { PossibleRing } from "./rings.ts";
import type { Situation } from "./situation.ts";

export interface Setting {
  readonly situation: Situation;
  readonly contacts: Contacts;
  /** True unless each running node gets a response from every node that it asks. */
  readonly hasSilence: boolean;
}

export class RingRequests {
  readonly #setting: Setting;
  readonly #ring: PossibleRing;
  readonly #placement: Placement;
  /** The possible fallback nodes in the order of the ring. Empty under a strict quorum. */
  readonly #fallbacks: readonly NodeId[];
  readonly #coordinated = new Map<string, Outcome>();

  constructor(setting: Setting, ring: PossibleRing, position: number) {
    const { replication, isSloppy } = setting.situation;
    const { placements } = ring;
    this.#setting = setting;
    this.#ring = ring;
    this.#placement = placements.at(position, replication.n);
    this.#fallbacks = isSloppy
      ? fallbacksOn(placements.ring.ownersAt(position, Infinity), this.#placement)
      : none;
  }

  through(entry: NodeId, operation: Operation): Outcome {
    const { situation, contacts } = this.#setting;
    if (this.#ring.leaving.includes(entry)) return failing({ kind: "leaving" });
    const able = this.#ownersAble(operation);
    if (able.includes(entry)) return this.#coordinatedBy(entry, operation);
    const possible: Outcome[] = [];
    let reason: Doubt | undefined;
    for (const owner of nearestFirst({ ring: this.#ring.placements.everybody }, entry, able)) {
      const { replies, doubt } = contacts.of(entry, owner);
      const outcome = replies.includes("responds") ? this.#coordinatedBy(owner, operation) : null;
      if (outcome !== null) possible.push(outcome);
      if (replies.includes("silent")) possible.push(failing({ kind: "forward", to: owner }));
      // A starting owner that too few others have reached leaves the request to the next one.
      const mayDecline = outcome?.is === "failing" && situation.unready.includes(owner);
      reason ??= doubt ?? (mayDecline ? { kind: "starting", node: owner } : undefined);
      if (!replies.includes("skipped") && !mayDecline) return agreed(possible, reason);
    }
    const isFallback = situation.isSloppy && !this.#placement.owners.includes(entry);
    return agreed(
      [...possible, isFallback ? this.#coordinatedBy(entry, operation) : failing({ kind: "no owner" })],
      reason,
    );
  }

  get bounds(): Bounds {
    return allOf(operations.map((operation) => this.#boundsOf(operation)));
  }

  #boundsOf(operation: Operation): Bounds {
    const { situation, contacts, hasSilence } = this.#setting;
    const { isSloppy, running, overloaded } = situation;
    const able = this.#ownersAble(operation);
    const leaders = running.filter(
      (node) => able.includes(node) || (isSloppy && !this.#placement.owners.includes(node)),
    );
    const doubt = leaders.reduce<Doubt | undefined>(
      (found, node) =>
        found ?? (overloaded.includes(node) ? { kind: "overload", node } : this.#doubtOf(node)),
      undefined,
    );
    // A fallback node coordinates only when no owner is left. Without silence, it does as well as an owner until then.
    const mayLead = (node: NodeId, assume: Assumption): boolean =>
      able.includes(node) ||
      !hasSilence ||
      able.every((owner) =>
        assume === atBest
          ? contacts.of(node, owner).replies.includes("skipped")
          : contacts.of(node, owner).replies.join() === "skipped",
      );
    const teamsAt = (assume: Assumption): Team[] =>
      leaders.flatMap((node) =>
        mayLead(node, assume) && (assume === atBest || !overloaded.includes(node))
          ? (this.#count(node, operation, assume).team ?? [])
          : [],
      );
    const certain = teamsAt(atWorst);
    const bounds = boundsOf(certain, doubt === undefined ? certain : teamsAt(atBest), doubt);
    // Once a silent node has been killed, a fallback node takes its place.
    const mayImprove = isSloppy && hasSilence && bounds.most >= 0;
    return mayImprove
      ? { ...bounds, most: Math.max(bounds.most, running.length - this.#needed(operation)), needed: [] }
      : bounds;
  }

  #ownersAble(operation: Operation): readonly NodeId[] {
    const { owners, rebuilding } = this.#placement;
    return operation === "read" || rebuilding === undefined
      ? owners
      : owners.filter((owner) => !rebuilding.includes(owner));
  }

  #needed(operation: Operation): number {
    const { replication, isReadRepairBlocking } = this.#setting.situation;
    if (operation === "write") return replication.w;
    return isReadRepairBlocking ? holdersNeededBy(replication) : replication.r;
  }

  #doubtOf(coordinator: NodeId): Doubt | undefined {
    const { contacts } = this.#setting;
    for (const nodes of [[coordinator], this.#placement.owners, this.#placement.pending, this.#fallbacks])
      for (const node of nodes) {
        const { doubt } = contacts.of(coordinator, node);
        if (doubt !== undefined) return doubt;
      }
    return undefined;
  }

  #coordinatedBy(coordinator: NodeId, operation: Operation): Outcome {
    const name = `${coordinator} ${operation}`;
    if (!this.#coordinated.has(name)) {
      const possible = [atWorst, atBest].map((assume) => this.#count(coordinator, operation, assume).outcome);
      this.#coordinated.set(name, agreed(possible, this.#doubtOf(coordinator)));
    }
    return this.#coordinated.get(name)!;
  }

  #count(coordinator: NodeId, operation: Operation, assume: Assumption): { outcome: Outcome; team?: Team } {
    const { situation, contacts } = this.#setting;
    const { owners, pending, others = none, rebuilding = none, entering = none } = this.#placement;
    const isRead = operation === "read";
    const needed = this.#needed(operation);
    const contacted = (node: NodeId): Reply => assume(contacts.of(coordinator, node));
    const isUnread = (owner: NodeId): boolean =>
      isRead && (rebuilding.includes(owner) || entering.includes(owner));
    const replyOf = (owner: NodeId): Reply => (isUnread(owner) ? "skipped" : contacted(owner));
    const responds = (owner: NodeId): boolean => replyOf(owner) === "responds";

    const replaced = (isRead ? owners : [...owners, ...pending]).filter(
      (owner) => replyOf(owner) === "skipped",
    );
    const asked = this.#fallbacks.filter((node) => contacted(node) !== "skipped");
    const answers = (node: NodeId): boolean =>
      contacted(node) === "responds" &&
      (!isRead || node === coordinator || !this.#ring.resyncing.includes(node));
    const counted = (list: readonly NodeId[]): NodeId[] =>
      list.flatMap((owner) => {
        const fallback = asked[replaced.indexOf(owner)];
        return responds(owner) ? owner : fallback !== undefined && answers(fallback) ? fallback : [];
      });

    const responding = owners.filter(responds);
    // A read waits for resyncing owners instead of asking fallback nodes (../../replication/early-requests.ts).
    const isEarly = isRead && owners.filter((owner) => !isUnread(owner)).length < situation.replication.r;
    if (isEarly || counted(owners).length < needed || contacted(coordinator) !== "responds")
      return {
        outcome: failing({ kind: "quorum", responding: responding.length, of: owners.length, needed }),
      };
    const lists = (isRead ? [owners] : [owners, ...others]).map((list) => ({
      list,
      count: Math.min(needed, list.length),
    }));
    const isAwaited = !isRead && pending.some((node) => replyOf(node) === "silent");
    if (isAwaited || lists.some(({ list, count }) => counted(list).length < count))
      return { outcome: failing({ kind: "move" }) };
    const firstSilent = asked.findIndex((node) => !answers(node));
    const reserve = asked.slice(replaced.length, firstSilent === -1 ? undefined : firstSilent);
    const needs = lists.map(({ list, count }) => ({ pool: [...counted(list), ...reserve], count }));
    return {
      outcome: { is: "working", responding, of: owners.length },
      team: { leader: coordinator, needs },
    };
  }
}
