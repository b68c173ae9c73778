/**
 * Merges the attempts of a write that a client repeated with the same token, after a lost answer or without need, into
 * one write.
 *
 * The write begins with the first attempt that may have reached the store, and it returns with the first
 * acknowledgement. If each attempt counted as its own write, a store that rightly carried it out once would be accused:
 * a client writes red, then blue, then repeats red (which writes nothing), and a read returns blue.
 *
 * Where the store does not promise that (`mayRepeat`), the merged write stays, because the acknowledgement may be that of an
 * earlier attempt. Each other attempt with an unknown outcome is then also a write of its own, at any later time.
 */
import { asked } from "../describe.ts";
import { takesCondition } from "../functions.ts";
import { placeOf } from "../models/model.ts";
import type { History, Operation } from "../types.ts";
import { canonical, isList } from "../value.ts";

/** The attempts that may have happened, by token and key. */
const attemptsIn = (history: History, withMismatches = false): Iterable<readonly Operation[]> =>
  Map.groupBy(
    history.filter(
      ({ token, outcome, isMismatch }) =>
        token !== undefined && (outcome !== "fail" || (withMismatches && isMismatch === true)),
    ),
    ({ key, token }) => `${token}\u0000${key ?? ""}`,
  ).values();

/** A transaction with a condition has the steps of both branches, until an answer tells which of them ran. */
function isBranchOf(answered: Operation, open: Operation): boolean {
  if (answered.f !== "txn" || answered.outcome !== "ok" || open.outcome === "ok") return false;
  if (!isList(answered.input) || !isList(open.input)) return false;
  const { length } = answered.input;
  const branches = [open.input.slice(0, length), open.input.slice(open.input.length - length)];
  return branches.some((branch) => canonical(branch) === canonical(answered.input));
}

function isSameWrite(a: Operation, b: Operation): boolean {
  const isSameInput = canonical(a.input) === canonical(b.input) || isBranchOf(a, b) || isBranchOf(b, a);
  if (a.f !== b.f || !isSameInput) return false;
  return (
    a.if === "unrecorded" || b.if === "unrecorded" || canonical(a.if ?? null) === canonical(b.if ?? null)
  );
}

/** Throws an Error with one sentence when different writes share a token, because merging would drop one of them. */
export function refuseSharedTokens(history: History): void {
  for (const attempts of attemptsIn(history, true)) {
    const first = attempts[0]!;
    const other = attempts.find((attempt) => attempt !== first && !isSameWrite(first, attempt));
    if (other === undefined) continue;
    const [one, two] = [first, other].map(
      (write) =>
        `${asked(write)}${write.if === undefined ? "" : ` if ${canonical(write.if)}`} (${placeOf(write)})`,
    );
    throw new Error(
      `Two different writes have the token ${first.token}: ${one} and ${two}; give each write a token of its own.`,
    );
  }
}

/** True when the answers show that two attempts were carried out separately, such as two dequeues of different values. */
function answerDifferently(a: Operation, b: Operation): boolean {
  if (a.outcome !== "ok" || b.outcome !== "ok") return false;
  if (a.f === "cas" || takesCondition(a.f)) return (a.output === false) !== (b.output === false);
  return a.output !== null && b.output !== null && canonical(a.output) !== canonical(b.output);
}

/** The attempt whose answer came first. */
const firstAnswered = (attempts: readonly Operation[]): Operation | null =>
  attempts
    .filter(({ outcome }) => outcome === "ok")
    .reduce<Operation | null>((a, b) => (a !== null && a.returned < b.returned ? a : b), null);

/** An attempt with another answer than the first stays an operation of its own. Returns `history` if nothing is merged. */
export function oneWritePerToken(history: History): History {
  const merged = new Map<Operation, History>();
  for (const all of attemptsIn(history)) {
    const answered = firstAnswered(all);
    const attempts = answered === null ? all : all.filter((attempt) => !answerDifferently(attempt, answered));
    if (attempts.length < 2) continue;
    const [first, ...others] = attempts as readonly [Operation, ...Operation[]];
    for (const attempt of others) merged.set(attempt, mayRepeat(attempt) ? [alone(attempt, attempt.id)] : []);
    // The merged write has the id of the first attempt, so the id of the answered one is free.
    const again = answered !== null && mayRepeat(first) ? [alone(first, answered.id)] : [];
    merged.set(first, [asOne(attempts, answered, history), ...again]);
  }
  if (merged.size === 0) return history;
  return history.flatMap((operation) => merged.get(operation) ?? operation);
}

const mayRepeat = (attempt: Operation): boolean =>
  attempt.mayRepeat === true && attempt.outcome === "unknown";

const alone = ({ token: _token, ...attempt }: Operation, id: number): Operation => ({
  ...attempt,
  id,
  process: `${attempt.process} (attempt ${attempt.id})`,
});

/** `attempts` must be in the order of invocation. */
function asOne(attempts: readonly Operation[], answered: Operation | null, history: History): Operation {
  const [first] = attempts as readonly [Operation];
  if (answered === null || answered === first) return first;
  const { input, outcome, output, returned, returnedNs, version, held } = answered;
  const events = [...(first.events ?? []), ...(answered.events ?? [])];
  // If the client did something else meanwhile, it is not certain whether that came before or after this write.
  const wasBusy = history.some(
    (other) =>
      other.process === first.process &&
      other.invoked > first.invoked &&
      other.invoked < returned &&
      !attempts.includes(other),
  );
  const { error: _, ...request } = first;
  return {
    ...request,
    process: wasBusy ? `${first.process} (${first.token})` : first.process,
    input,
    outcome,
    output,
    returned,
    returnedNs,
    ...(version !== undefined && { version }),
    ...(held !== undefined && { held }),
    ...(events.length > 0 && { events }),
  };
}
