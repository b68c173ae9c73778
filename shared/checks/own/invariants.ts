/**
 * Runs a user's functions over a history, and makes a proof of what they find.
 *
 * Taking operations out of a history can make a false reason, such as a read without its write. So the sentence of a
 * proof is always one that the function has said of the whole history, and its operations are among those that it has
 * named there. Of many, one is left out only if the function says the same when that one's outcome is unknown.
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { blamed, withAlternatives } from "../describe.ts";
import { operationsMax } from "../linearizability/order.ts";
import { shrink } from "../shrink.ts";
import type { Blame, History, Limits, Operation, Refutation } from "../types.ts";
import { asJson, calling, isRecord, kindOfValue, Mistake } from "./mistake.ts";
import type { Invariant, Recorded } from "./types.ts";

/** So few operations were chosen to tell the story, and all stay. */
const toldMax = 5;
/** Each operation of a longer list would cost a run of the function. */
const shrunkMax = 200;
/** Each of them costs a few passes over the history. */
const comparedMax = 30;
const messageMax = 300;

/** Other tools' names for these fields. They would be undefined, and a comparison with them would find nothing. */
const misnomers = { value: '"input" and "output"', result: '"output"', type: '"outcome"', ok: '"outcome"' };
const guarded: object = Object.defineProperties(
  {},
  Object.fromEntries(
    Object.entries(misnomers).map(([field, right]) => {
      const get = () => {
        throw new TypeError(`an operation has no field "${field}": use ${right}`);
      };
      return [field, { get }];
    }),
  ),
);

/** A copy that the user's code may sort and change. `onLook` is called when it reads how an operation has ended. */
export function recordedOf(history: History, onLook: () => void = () => undefined): Recorded[] {
  return history.map(({ id, f, key, input, output, outcome, process, node = null, ...rest }) => {
    const answer = asJson(output, f);
    const recorded = {
      id,
      f,
      key,
      input: asJson(input, f),
      process,
      node,
      invoked: rest.invoked,
      returned: rest.returned,
      isFinal: rest.isFinal === true && outcome === "ok",
      get outcome() {
        onLook();
        return outcome;
      },
      get output() {
        onLook();
        return answer;
      },
    };
    return Object.setPrototypeOf(recorded, guarded) as Recorded;
  });
}

interface Found {
  readonly operations: readonly Operation[];
  readonly message: string;
}

function violationsIn(history: History, label: string, invariant: Invariant, onLook?: () => void): Found[] {
  const result: unknown = calling(label, invariant, () => invariant(recordedOf(history, onLook)));
  const form = "{ operations, message }";
  if (typeof result !== "object" || result === null || !(Symbol.iterator in result))
    throw new Mistake(
      `${label} has returned ${kindOfValue(result)}: yield each violation as ${form}, or return a list of them`,
      invariant,
    );
  const byId = new Map<unknown, Operation>(history.map((operation) => [operation.id, operation]));
  return calling(label, invariant, () => [...(result as Iterable<unknown>)]).map((violation) => {
    const { operations: named, message } = isRecord(violation) ? violation : ({} as Record<string, unknown>);
    const operations = Array.isArray(named) ? named.map((each) => byId.get(Object(each).id)) : [];
    if (typeof message === "string" && message !== "" && operations.length > 0 && operations.every(Boolean))
      return { operations: [...new Set(operations as Operation[])], message };
    throw new Mistake(
      `${label} has found a violation that is not ${form}: give it a sentence, and at least one operation of the history`,
      invariant,
    );
  });
}

function needed(history: History, found: Found, invariant: Invariant, limits: Limits): readonly Operation[] {
  const { operations, message } = found;
  if (operations.length <= toldMax || operations.length > shrunkMax) return operations;
  const guilty = operations.at(-1)!;
  const answered = operations.filter((each) => each !== guilty && each.outcome === "ok");
  const saysTheSame = (kept: readonly Operation[]) => {
    const forgotten = new Set(answered.filter((each) => !kept.includes(each)));
    const vaguer = history.map((each): Operation =>
      forgotten.has(each) ? { ...each, outcome: "unknown", output: null, returned: Infinity } : each,
    );
    try {
      return violationsIn(vaguer, "check", invariant).some(
        (other) => other.message === message && other.operations.some(({ id }) => id === guilty.id),
      );
    } catch {
      // The function needs that answer.
      return false;
    }
  };
  const kept = shrink(answered, saysTheSame, () => limits.isTimeUp());
  return operations.filter((each) => !answered.includes(each) || kept.includes(each));
}

const meets = (one: Operation, other: Operation) =>
  other.key === one.key && other.invoked < one.returned && one.invoked < other.returned;

/** The violation with the fewest operations. Of several, one whose operations were answered, and met few others at their keys. */
function plainest(all: readonly Found[], history: History): Found | undefined {
  const shortest = all.toSorted((a, b) => a.operations.length - b.operations.length);
  const doubtOf = (one: Operation) => {
    if (one.outcome === "unknown") return 4 * history.length;
    const met = history.filter((other) => meets(one, other));
    // A picture cannot tell apart what one node has done for each of them.
    return met.length + 2 * met.filter(({ node }) => node === one.node).length;
  };
  return shortest
    .slice(0, comparedMax)
    .filter(({ operations }) => operations.length === shortest[0]!.operations.length)
    .map((found) => ({
      found,
      doubt: found.operations.slice(-toldMax).reduce((sum, one) => sum + doubtOf(one), 0),
    }))
    .sort((a, b) => a.doubt - b.doubt)[0]?.found;
}

/** The last is at fault. But of reads that disagree at the same time, or at the end of the run, any may be wrong. */
function blameAmong(operations: History, subject: string): Blame {
  const last = operations.at(-1)!;
  const isRival = (each: Operation) =>
    each.access === "read" && each.outcome === "ok" && ((each.isFinal && last.isFinal) || meets(each, last));
  if (operations.length === 1 || !operations.every(isRival)) return blamed(last, `violates ${subject}`);
  const others = operations.length === 2 ? "the other read" : "the other reads";
  return withAlternatives(blamed(last, `violates ${subject}, together with ${others}`), operations);
}

/** `name` is null for the only invariant. "blind": it has not looked at the end of any operation. */
export function checkInvariant(
  history: History,
  name: string | null,
  invariant: Invariant,
  limits: Limits,
): Refutation | "holds" | "blind" {
  let hasLooked = false;
  const all = violationsIn(history, labelOf(name), invariant, () => (hasLooked = true));
  const found = plainest(all, history);
  if (found === undefined) return hasLooked ? "holds" : "blind";
  const operations = needed(history, found, invariant, limits);
  const subject = name === null ? "the check" : `"${name}"`;
  const more = all.length > 1 ? ` The history has ${plural(all.length, "such violation")}.` : "";
  const message = found.message.replaceAll(/\s+/gu, " ").slice(0, messageMax).replace(/\.$/u, "");
  // With a capital letter, "order-3" would be another name.
  const beginsWithName = /^\S*[\d_]/u.test(message);
  return {
    summary: beginsWithName ? `${message}.` : asSentence(message),
    proof: operations.slice(-operationsMax),
    why: [`That violates ${subject}.${more}`],
    blame: blameAmong(operations.slice(-operationsMax), subject),
    ...(operations.length > operationsMax && { isAbridged: true }),
  };
}

export const labelOf = (name: string | null): string => (name === null ? "check" : `the check "${name}"`);
