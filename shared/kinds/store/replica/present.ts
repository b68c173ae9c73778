/** The present state of a node of the store, as events (shared/trace/state/present.ts). Reading it changes nothing. */
import { formatDot } from "../../../clock/dotted.ts";
import type { TimeMs } from "../../../ids.ts";
import type { Emitted } from "../../../node/types.ts";
import type { Detail, EventOperation } from "../../../events/event.ts";
import { isCounted } from "../replication/rebalance/records.ts";
import type { Hint } from "../replication/types.ts";
import { nodeOfMember, originOf } from "../strong/charter.ts";
import { tracedEntry, tracedLog, tracedRole, tracedUnapplied } from "../strong/describe.ts";
import type { Group } from "../strong/group.ts";
import { heldDetail, hintsMax } from "./recovered-event.ts";
import type { Replica } from "./replica.ts";

/** As many as the Raft view shows. */
const entriesMax = 48;

type Fact = Pick<Emitted, "op" | "name" | "key"> & { readonly detail: Detail };

/** The store's part of the detail of the event "present". */
export function presentDetail(replica: Replica): Detail {
  const { epoch, nodes } = replica.topology;
  return {
    keys: replica.keys.size,
    ...heldDetail(replica),
    ...replica.treeReport,
    epoch,
    onRing: nodes.filter(isCounted).map(({ node }) => node),
    offRing: nodes.filter((record) => !isCounted(record)).map(({ node }) => node),
  };
}

/** The events that follow "present". */
export function restatedEvents(replica: Replica, at: TimeMs): Emitted[] {
  const moves = replica.topology.moves.filter(({ phase }) => phase !== "");
  const facts = [
    ...replica
      .members()
      .map(({ node: about, status, incarnation, address }) =>
        fact("membership", "member", { about, status, previous: status, incarnation, address }),
      ),
    ...moves.map((move) => fact("internal", "move", move)),
    ...replica.allHints().slice(0, hintsMax).map(hintFact),
    ...raftFacts(replica, at),
  ];
  return facts.map(({ detail, ...about }) => ({
    at,
    type: "local",
    clock: null,
    ...about,
    detail: { ...detail, restated: true },
  }));
}

const fact = (op: EventOperation, name: string, detail: Detail): Fact => ({ op, name, detail });

function hintFact({ target, key, state: { versions } }: Hint): Fact {
  const op = versions.every(({ value }) => value === null) ? "delete" : "put";
  return { ...fact(op, "hint-kept", { target, dots: versions.map(({ dot }) => formatDot(dot)) }), key };
}

function raftFacts({ strong: { charter, groups } }: Replica, at: TimeMs): Fact[] {
  if (charter === null) return [];
  const { id, generation } = charter;
  const splits = charter.groups.slice(1).map(({ from }) => from);
  return [
    fact("consensus", "raft-charter", { charter: id, generation, splits }),
    ...groups.flatMap((group) => groupFacts(group, originOf(charter, group.number)!, at)),
  ];
}

function groupFacts({ number: group, raft, violation }: Group, charter: string, at: TimeMs): Fact[] {
  const { log, self: member, leading } = raft;
  const after = Math.max(log.base.index, log.lastIndex - entriesMax);
  const entries = log.between(after, log.lastIndex).map(tracedEntry);
  const matches = Array.from(leading?.followers ?? [], ([other, { match }]) => [nodeOfMember(other), match]);
  const said = (name: string, detail: Detail) => fact("consensus", name, { group, ...detail });
  return [
    said("raft-log", { charter, member, reason: "present", ...tracedLog(log), ...tracedUnapplied(log) }),
    ...(entries.length === 0 ? [] : [said("raft-append", { index: after + 1, entries, requests: [] })]),
    said("raft-role", { ...tracedRole(raft, at), matches }),
    ...(violation === null ? [] : [said("raft-violation", { invariant: "an invariant", why: violation })]),
  ];
}
