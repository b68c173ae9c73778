/** The events of a node that an operator must hear of, each as one sentence. */
import { nodeOfMember } from "../../../../../shared/kinds/store/strong/charter.ts";
import { describeStart } from "../../../../../shared/kinds/store/trace/start-decision.ts";
import { listed } from "../../../../../shared/text/listed.ts";
import type { NodeEventDetails } from "../../../../../shared/events/names.ts";
import type { StoreEventDetails } from "../../../../../shared/kinds/store/trace/names.ts";
import type { RaftEventDetails } from "../../../../../shared/kinds/store/trace/raft-names.ts";
import type { Emitted } from "../../../../../shared/node/types.ts";

export interface Line {
  readonly text: string;
  /** Lines about one subject replace each other when they come too often. A line without one is always printed. */
  readonly subject?: string;
  /** True for the normal course of things. */
  readonly isInfo?: boolean;
}

type Details = NodeEventDetails & StoreEventDetails & RaftEventDetails;

const finished = { rebuild: "has been resynced", leave: "is off the ring" } as const;

const table: { readonly [Name in keyof Details]?: (detail: Details[Name], self: string) => Line | null } = {
  member: ({ about, status, previous, address }, self) => {
    const isOwnStart = about === self && status !== "left";
    if (isOwnStart || (status === "left" && previous === null)) return null;
    const change = {
      alive: previous === null || previous === "left" ? "has joined" : "is alive again",
      suspect: "is suspected: it does not respond",
      dead: "is dead. Start it again, or evict it if it will not return",
      left: "has left",
    }[status];
    const isInfo = status === "alive" || status === "left";
    return { subject: `member ${about}`, text: `${about} at ${address} ${change}.`, isInfo };
  },
  refute: ({ was }, self) =>
    was === "suspect" || was === "dead"
      ? { subject: "refute", text: `Another node could not reach ${self}, and reported it as ${was}.` }
      : null,
  move: ({ about, kind, phase, isPartial }) =>
    phase === "done" && kind !== "join"
      ? {
          subject: `move ${about}`,
          text: `${about} ${isPartial ? "serves again, without a complete resync" : finished[kind]}.`,
          isInfo: true,
        }
      : null,
  "leave-progress": ({ unsent, keys, waitingFor }, self) => ({
    subject: "leave",
    isInfo: true,
    text: `${self} is leaving: ${unsent} of its ${keys} keys are still to be handed over${waitingFor.length === 0 ? "" : `, and it waits for ${listed(waitingFor)}`}.`,
  }),
  "may-be-lost": ({ nodes }) => ({
    text: `Data may be lost: writes that only ${listed(nodes)} had acknowledged are gone, unless one of their disks comes back.`,
  }),
  "start-decision": (detail, self) => ({ text: describeStart(detail, self) }),
  "old-data": ({ keys, became }, self) => ({
    text: `${self} was away while tombstones were purged. Its old keys (${keys}) were ${became}.`,
  }),
  "hints-dropped": ({ target, reason }) => ({
    subject: `hints ${target}`,
    text: `Hints for ${target} were dropped, because ${reason === "left" ? "it has left" : "they expired"}. Those writes have one replica fewer until anti-entropy repairs them.`,
  }),
  "raft-role": ({ group, leader, term }) => ({
    subject: `group ${group}`,
    isInfo: leader !== null,
    text:
      leader === null
        ? `Raft group ${group} has no leader that this node knows of.`
        : `${nodeOfMember(leader)} leads Raft group ${group} in term ${term}.`,
  }),
  "raft-recovery": ({ generation, groups }) => ({
    text: `An operator has recovered Raft (generation ${generation}). Groups that begin again here, and may have lost writes: ${listed(groups.map(String))}.`,
  }),
  "raft-amnesia": ({ why }, self) => ({
    text: `${self} has lost its votes and its Raft log, and begins again as a learner. ${why}`,
  }),
  "raft-violation": ({ group, invariant, why }, self) => ({
    text: `${self} has stopped its part of Raft group ${group}, because ${invariant} is broken. ${why}`,
  }),
};

const names: ReadonlySet<string> = new Set(Object.keys(table));

/** Whether an event of this name may give a line, so that it is needed also when tracing is off. */
export const hasLine = (name: string): boolean => names.has(name);

export function lineOfEvent({ name, detail }: Emitted, self: string): Line | null {
  if (!hasLine(name)) return null;
  const make = table[name as keyof Details] as (detail: unknown, self: string) => Line | null;
  return make(detail, self);
}
