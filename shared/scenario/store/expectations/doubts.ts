/**
 * Reasons not to believe the dots of a key, for the expectations that are judged by dots and contexts.
 *
 * A store that uses a number again, or keeps a dot as "seen" without its version, loses a write and still has perfect
 * contexts. So where the dots show nothing wrong, they are compared with what clients were told and read. Values may
 * prove the loss. Otherwise a contradiction means only that the dots prove nothing.
 */
import { unexplainedIn } from "../../../checks/explained-reads/check.ts";
import type { Unexplained } from "../../../checks/explained-reads/key-history.ts";
import type { Access } from "../../../checks/invariants/fresh-reads.ts";
import type { Operation } from "../../../checks/types.ts";
import { did } from "../../../checks/describe.ts";
import { emptyClock, merge } from "../../../clock/vector-clock.ts";
import { asSentence } from "../../../text/phrases.ts";
import type { CallRecord } from "../../run.types.ts";
import { isStrongCall } from "../strong.ts";
import { judgeStoreHistory } from "./checkers.ts";
import type { Subject } from "./subject.ts";
import { operationsIn } from "./explained-reads.ts";
import { accessesOf } from "./writes.ts";

export interface Doubt {
  /** The acknowledged write is certainly missing. */
  readonly isLoss: boolean;
  readonly found: string;
  readonly proof: readonly Operation[];
}

/** Which reads must show every acknowledged write: one of all nodes at the end, or those of the clients. */
export type Readers = "final read" | "clients";

/**
 * Losses come first. `isWanted`: the keys to look at. `isExplained`: the keys whose dots already show a missing write,
 * so that their values can add nothing.
 */
export function doubtsOf(
  subject: Subject,
  readers: Readers,
  isWanted: (key: string) => boolean = () => true,
  isExplained: (key: string) => boolean = () => false,
): Doubt[] {
  const { scenario, record } = subject;
  const isStrong = (call: CallRecord) => isStrongCall(call, scenario.cluster);
  const byValues = operationsIn(subject).keys.flatMap(({ key, kind, all, finalRead }) => {
    if (!isWanted(key) || isExplained(key)) return [];
    const operations =
      readers === "clients" ? all : [...all.filter(({ operation }) => operation.f !== "get"), ...finalRead];
    const unexplained = unexplainedIn({ kind, all: operations }, () => true);
    return unexplained === null ? [] : contradiction(unexplained);
  });
  // The answer to a repeated write has the dot of the first attempt.
  const firsts = accessesOf(subject, (call) => !isStrong(call) && !(call.answer?.ok && call.answer.repeated));
  const byKey = Map.groupBy(firsts, ({ operation }) => operation.key ?? "");
  return [
    ...byValues.toSorted((a, b) => Number(b.isLoss) - Number(a.isLoss)),
    ...[...byKey].flatMap(([key, accesses]) => (isWanted(key) ? usedAgain(accesses) : [])),
    ...(record.calls.some(isStrong) ? ofStrongKeys(subject) : []),
  ];
}

function contradiction({ summary, why, proof, isLoss = false }: Unexplained): Doubt {
  const lead = isLoss
    ? "The dots hide a loss."
    : "The dots cannot be believed, because the values contradict them.";
  return { isLoss, found: [lead, summary, ...why].join(" "), proof };
}

/** The first write of a key whose dot an answer had covered before the write began. */
function usedAgain(accesses: readonly Access[]): Doubt[] {
  const byReturn = accesses.toSorted((a, b) => a.operation.returned - b.operation.returned);
  let seen = emptyClock;
  let next = 0;
  for (const { operation, dot } of accesses) {
    for (; byReturn[next]!.operation.returned < operation.invoked; next++)
      seen = merge(seen, byReturn[next]!.seen);
    if (dot === null) continue;
    const colon = dot.lastIndexOf(":");
    const [writer, counter] = [dot.slice(0, colon), Number(dot.slice(colon + 1))];
    if (counter > (seen[writer] ?? 0)) continue;
    const how = asSentence(`${did(operation)} as ${dot}, after an answer had seen ${writer}:${seen[writer]}`);
    const found = `The dots cannot be believed, because ${writer} has counted from the beginning again. ${how} Use "explained-reads", which judges by values.`;
    return [{ isLoss: false, found, proof: [operation] }];
  }
  return [];
}

/** The context of a strong read is an index of the log, which rises also after a recovery that lost writes. */
function ofStrongKeys(subject: Subject): Doubt[] {
  const { verdict, found } = judgeStoreHistory({ model: "kv", is: "valid", only: "strong" }, subject);
  if (verdict !== "violated") return [];
  return [{ isLoss: false, found: `The versions of strong keys cannot be believed. ${found}`, proof: [] }];
}
