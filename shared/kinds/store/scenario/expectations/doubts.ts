/**
 * Reasons not to believe the dots of a key, for the expectations that are judged by dots and contexts.
 *
 * A store that uses a number again, or keeps a dot as "seen" without its version, loses a write and still has perfect
 * contexts. So where the dots show nothing wrong, they are compared with what clients were told and read. Values may
 * prove the loss. Otherwise a contradiction means only that the dots prove nothing.
 */
import { unexplainedIn } from "../../checks/explained-reads/check.ts";
import type { Unexplained } from "../../checks/explained-reads/key-history.ts";
import type { Access } from "../../checks/fresh-reads.ts";
import type { Operation } from "../../../../checks/types.ts";
import { did } from "../../../../checks/describe.ts";
import { parseDot } from "../../../../clock/dotted.ts";
import { asSentence } from "../../../../text/phrases.ts";
import type { CallRecord } from "../../../../scenario/run.types.ts";
import { isStrongCall } from "../strong.ts";
import { perSubject } from "../../../../scenario/expectations/subject.ts";
import type { Subject } from "./subject.ts";
import { operationsIn } from "./explained-reads.ts";
import { accessesOf } from "./writes.ts";
import { judgeCheck } from "../../../../scenario/expectations/check.ts";

export interface Doubt {
  /** The acknowledged write is certainly missing. */
  readonly isLoss: boolean;
  readonly found: string;
  readonly proof: readonly Operation[];
}

/** Which reads must show every acknowledged write: one of all nodes at the end, or those of the clients. */
export type Readers = "final read" | "clients";

/**
 * Losses come first. `isWanted`: the keys to look at. `isShown`: the keys whose dots already show a missing write,
 * so that their values can add nothing.
 */
export function doubtsOf(
  subject: Subject,
  readers: Readers,
  isWanted: (key: string) => boolean = () => true,
  isShown: (key: string) => boolean = () => false,
): Doubt[] {
  const { scenario, record } = subject;
  const isStrong = (call: CallRecord) => isStrongCall(call, scenario.cluster);
  const byValues = operationsIn(subject).keys.flatMap(({ key, kind, all, finalRead, isExplained }) => {
    if (isExplained || !isWanted(key) || isShown(key)) return [];
    const operations =
      readers === "clients" ? all : [...all.filter(({ operation }) => operation.f !== "get"), ...finalRead];
    const unexplained = unexplainedIn({ kind, all: operations });
    return unexplained === null ? [] : contradiction(unexplained);
  });
  return [
    ...byValues.toSorted((a, b) => Number(b.isLoss) - Number(a.isLoss)),
    ...dotsUsedAgain(subject).filter(({ proof }) => isWanted(proof[0]!.key ?? "")),
    ...(record.calls.some(isStrong) ? ofStrongKeys(subject) : []),
  ];
}

function contradiction({ summary, why, proof, isLoss = false }: Unexplained): Doubt {
  const lead = isLoss
    ? "The dots hide a loss."
    : "The dots cannot be trusted, because the values contradict them.";
  return { isLoss, found: [lead, summary, ...why].join(" "), proof };
}

const dotsUsedAgain = perSubject((subject: Subject): Doubt[] => {
  // The answer to a repeated write has the dot of the first attempt.
  const firsts = accessesOf(
    subject,
    (call) => !isStrongCall(call, subject.scenario.cluster) && !(call.answer?.ok && call.answer.repeated),
  );
  return [...Map.groupBy(firsts, ({ operation }) => operation.key).values()].flatMap(usedAgain);
});

/** The first write of a key whose dot an answer had covered before the write began. */
function usedAgain(accesses: readonly Access[]): Doubt[] {
  const byReturn = accesses.toSorted((a, b) => a.operation.returned - b.operation.returned);
  const seen = new Map<string, number>();
  let next = 0;
  for (const { operation, dot } of accesses) {
    for (; byReturn[next]!.operation.returned < operation.invoked; next++) {
      const context = byReturn[next]!.seen;
      for (const node in context) if (context[node]! > (seen.get(node) ?? 0)) seen.set(node, context[node]!);
    }
    if (dot === null) continue;
    const { node: writer, counter } = parseDot(dot);
    const highest = seen.get(writer) ?? 0;
    if (counter > highest) continue;
    const how = asSentence(`${did(operation)} as ${dot}, after an answer had seen ${writer}:${highest}`);
    const found = `The dots cannot be trusted, because ${writer} has reset its counter. ${how} Use "explained-reads", which judges by values.`;
    return [{ isLoss: false, found, proof: [operation] }];
  }
  return [];
}

/** The context of a strong read is an index of the log, which rises also after a recovery that lost writes. */
function ofStrongKeys(subject: Subject): Doubt[] {
  const { verdict, found } = judgeCheck({ model: "kv", is: "valid", only: "strong" }, subject);
  if (verdict !== "violated") return [];
  return [{ isLoss: false, found: `The versions of strong keys cannot be trusted. ${found}`, proof: [] }];
}
