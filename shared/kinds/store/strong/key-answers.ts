/**
 * Gives strong puts, gets and deletes the form of all other data requests, so that clients, checkers and views need
 * only one. A strong key has one version. Its dot is `raft:<version>`.
 */
import type { KeyState } from "../../../clock/dotted.ts";
import { asNodeId, type NodeId, type TimeMs } from "../../../ids.ts";
import type { ClientRequest, OperationError, OperationResult } from "../replication/types.ts";
import type { CallError } from "../tables/runtime.ts";
import { nodeOfMember } from "./charter.ts";
import type { Group } from "./group.ts";
import type { Outcome, Read, Versioned, Write } from "./operations.ts";

const writer = asNodeId("raft");

export function operationOf({ op, key, value = "", expected }: ClientRequest): Read | Write {
  if (op === "get") return { kind: op, key };
  const write = op === "put" ? { kind: op, key, value } : { kind: op, key };
  return expected ? { ...write, expected } : write;
}

/** The leader and the voters of a key's group, under the names that they have in other answers. */
export function servedBy(
  group: Group | undefined,
  self: NodeId,
): Pick<OperationResult, "coordinator" | "replicas"> {
  const leader = group?.raft.leader;
  const coordinator = leader ? nodeOfMember(leader) : self;
  return { coordinator, replicas: group?.raft.log.configuration.voters.map(nodeOfMember) ?? [] };
}

export function keyResult(
  { op, key, value: written }: ClientRequest,
  { result, index, version: next = index, repeated }: Extract<Outcome, { ok: true }>,
  group: Group,
  self: NodeId,
): Omit<OperationResult, "clock" | "eventCount" | "hash"> {
  const { value, version, at }: Versioned =
    op === "get" ? (result as Versioned) : { value: written ?? null, version: next, at: result as TimeMs };
  const versions = version === 0 ? [] : [{ dot: { node: writer, counter: version }, value, at }];
  const state: KeyState = { context: { [writer]: version || index }, versions };
  const { coordinator, replicas } = servedBy(group, self);
  const { leading, term } = group.raft;
  // Only the leader knows which majority it was. Any other node can name only the leader and itself.
  const successful = coordinator === self ? [self] : [coordinator, self];
  for (const [member, { match }] of leading?.followers ?? [])
    if (match >= index) successful.push(nodeOfMember(member));
  const raft = { group: group.number, term, index, version: value === null ? 0 : version };
  return {
    op,
    key,
    state,
    coordinator,
    writer,
    replicas,
    successful,
    failed: [],
    raft,
    ...(repeated && { repeated }),
  };
}

export const keyError = (error: CallError, replicas: readonly NodeId[]): OperationError => ({
  ...error,
  code: error.code as OperationError["code"],
  definite: error.definite ?? true,
  replicas,
  successful: [],
  failed: [],
});
