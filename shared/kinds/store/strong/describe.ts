/** Describes the entries, logs and messages of Raft for the trace. */
import type { RaftLog } from "../raft/log.ts";
import type { Configuration, Entry } from "../raft/types.ts";
import { asKey, type TimeMs } from "../../../ids.ts";
import type { Detail } from "../../../events/event.ts";
import { type DecidedValues, holdersOfDecided } from "../trace/raft-decided.ts";
import type { CarriedEntry, RaftEventDetails, TracedEntry } from "../trace/raft-names.ts";
import { nodeOfMember } from "./charter.ts";
import { type Command, keysOf, type Operation, type Proposal, type Versioned } from "./operations.ts";
import type { Marked } from "./heartbeats.ts";
import type { StrongMessage } from "./types.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { Outbox } from "../../../node/outbox.ts";
import type { About } from "../../../node/types.ts";
import type { Raft } from "../raft/raft.ts";
import type { Chunk } from "./machine.ts";

export const aboutConsensus: About = { op: "consensus" };

const shownMax = 40;
const short = (text: string): string =>
  text.length > shownMax ? `${text.slice(0, shownMax).toWellFormed()}…` : text;

export function operationText(operation: Operation): string {
  switch (operation.kind) {
    case "put":
      return `put ${short(operation.key)} = ${short(operation.value)}`;
    case "get":
    case "delete":
      return `${operation.kind} ${short(operation.key)}`;
    case "transaction":
      return `transaction on ${short([...new Set(keysOf(operation))].join(", "))}`;
    case "call":
      return short(`${operation.module}.${operation.reducer}`);
    case "query":
      return short(`${operation.module}.${operation.query}`);
    case "take-over":
      return "take over a node's own rows";
    case "snapshot":
      return "begin a cluster snapshot";
    case "raise-versions":
      return `raise the versions above ${operation.above}`;
    case "replace-rows":
      return "restore the replicated tables";
    case "transfer":
      return `make ${operation.to} the leader`;
    case "voters":
      return `voters: ${operation.nodes?.join(", ") ?? "automatic"}`;
  }
}

export const valueWrittenBy = ({ write }: Command): string | undefined =>
  write.kind === "put" ? short(write.value) : undefined;

export function addDecided<Kind extends keyof DecidedValues>(
  out: Pick<Outbox<never>, "addDetail">,
  kind: Kind,
  values: () => DecidedValues[Kind],
): void {
  out.addDetail(holdersOfDecided[kind], () => ({ decided: { kind, ...values() } }));
}

export const tracedMembers = ({ voters, outgoing, learners }: Configuration) => ({
  voters,
  outgoing,
  learners,
});

export function tracedEntry({ term, command, configuration }: Entry<Command>): TracedEntry {
  if (command !== undefined) return { term, text: operationText(command.write), request: command.request };
  if (configuration === undefined) return { term, text: "no-op" };
  const members = tracedMembers(configuration);
  const parts = Object.entries(members).filter(([, list]) => list.length > 0);
  return {
    term,
    text: parts.map(([name, list]) => `${name} ${list.map(nodeOfMember).join(", ")}`).join("; "),
    members,
  };
}

export function tracedLog(
  log: RaftLog<Command>,
): Omit<RaftEventDetails["raft-log"], "group" | "charter" | "member" | "reason"> {
  const { base, lastIndex: last, commit } = log;
  const terms: [index: number, term: number][] = [];
  for (let index = base.index + 1; index <= last; index++) {
    if (log.termAt(index) !== terms.at(-1)?.[1]) terms.push([index, log.termAt(index)!]);
  }
  return {
    base: base.index,
    baseTerm: base.term,
    terms,
    last,
    commit,
    members: tracedMembers(log.configuration),
  };
}

const unappliedMax = 48;

/**
 * A resumed session knows these writes only from here. Some may be committed and acknowledged: a node saves what it has
 * applied a little later, and after a restart it applies the rest only when a leader tells it to.
 */
export function tracedUnapplied(
  log: RaftLog<Command>,
): Pick<RaftEventDetails["raft-log"], "unapplied" | "unappliedTransactions"> {
  const entries = log
    .between(log.commit, log.lastIndex)
    .map(({ term, command }, offset) => ({ index: log.commit + 1 + offset, term, write: command?.write }));
  const writes = entries.flatMap(({ write, ...place }) =>
    write?.kind === "put" || write?.kind === "delete"
      ? { ...place, key: write.key, value: write.kind === "put" ? short(write.value) : null }
      : [],
  );
  const transactions = entries.flatMap(({ write, ...place }) => {
    if (write?.kind !== "transaction") return [];
    const steps = [...write.success, ...write.failure].filter(({ kind }) => kind !== "get");
    return Array.from(new Set(steps.map(({ key }) => key)), (key) => ({ ...place, key }));
  });
  return {
    ...(writes.length > 0 && { unapplied: writes.slice(-unappliedMax) }),
    ...(transactions.length > 0 && { unappliedTransactions: transactions.slice(-unappliedMax) }),
  };
}

export function tracedRole(
  raft: Raft<Command, Chunk>,
  now: TimeMs,
): Omit<RaftEventDetails["raft-role"], "group"> {
  const { role, term, vote, leader, timeout, deadline } = raft;
  if (!raft.hasElectionTimer) return { role, term, vote, leader, timeout: 0, due: 0 };
  return {
    role,
    term,
    vote,
    leader,
    timeout: Math.round(timeout),
    due: Math.max(0, Math.round(deadline - now)),
  };
}

export const isOfKey = ({ module, table }: Mutation): boolean => module === "strong" && table === "keys";

export function tracedKeys(
  index: number,
  changes: readonly Mutation[],
): Pick<RaftEventDetails["raft-apply"], "keys" | "values" | "version"> {
  const ofKeys = changes.filter(isOfKey);
  const values = ofKeys.map(({ row }) => (row as Versioned | undefined)?.value ?? null);
  const { version = index } = (ofKeys.find(({ row }) => row !== undefined)?.row ?? {}) as Partial<Versioned>;
  return {
    keys: ofKeys.map(({ key }) => key),
    values: values.map((value) => value && short(value)),
    ...(version !== index && { version }),
  };
}

/**
 * A message with a single put or delete is about that key, so that rules and filters by key find it. A heartbeat that
 * only detects failures counts as membership chatter.
 */
export function aboutStrongMessage(message: Marked<StrongMessage>): About {
  const isHeartbeat = message.kind === "HEARTBEAT" || message.kind === "HEARTBEAT_ACK";
  if (isHeartbeat && message.purpose === undefined) return { op: "membership" };
  let only: Proposal | undefined;
  if (message.kind === "APPEND" && message.entries.length === 1) only = message.entries[0]!.command;
  if (message.kind === "PROPOSE" && message.proposals.length === 1) [, only] = message.proposals[0]!;
  if (only === undefined || !("key" in only.write)) return aboutConsensus;
  return { op: "consensus", key: asKey(only.write.key), request: only.request };
}

/** So many entries of a message are described one by one. */
const carriedMax = 4;

function carriedEntry(entry: Entry<Command>): CarriedEntry {
  const { term, command, configuration } = entry;
  const write = command?.write;
  if (write?.kind === "put") return { term, key: write.key, value: short(write.value) };
  if (write?.kind === "delete") return { term, key: write.key };
  return { term, text: configuration === undefined ? tracedEntry(entry).text : "members" };
}

/** The small fields of the message. Instead of entries and proposals, it has their count and their requests. */
export function strongMessageDetail(message: Marked<StrongMessage>): Detail {
  if (message.kind === "RAFT_HELLO") return { member: message.member, charter: message.charter?.id ?? null };
  const { group, term, purpose } = message;
  switch (message.kind) {
    case "APPEND": {
      const { previousIndex, previousTerm, entries, commit } = message;
      const requests = entries.flatMap(({ command }) => command?.request ?? []);
      const carried = entries.slice(0, carriedMax).map(carriedEntry);
      return { group, term, previousIndex, previousTerm, entries: entries.length, commit, requests, carried };
    }
    case "PROPOSE":
      return { group, term, requests: message.proposals.map(([, { request }]) => request) };
    case "SNAPSHOT":
      return { group, term, index: message.base.index, number: message.number, total: message.total };
    case "STEER":
      return { group, term, order: operationText(message.order) };
    case "HEARTBEAT":
      return { group, term, round: message.round, commit: message.commit, ...(purpose && { purpose }) };
    case "HEARTBEAT_ACK":
      return { group, term, round: message.round };
    default: {
      const { kind: _kind, charter: _charter, from: _from, to: _to, ...fields } = message;
      return fields;
    }
  }
}
