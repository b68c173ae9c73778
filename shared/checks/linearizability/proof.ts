/** Makes the counter-example of a verdict that is already certain. It is short, also when the time is up. */
import { listed } from "../../text/listed.ts";
import { suspectsOf } from "../suspects.ts";
import { refKey } from "../recorded/event-refs.ts";
import { answered, asked, blamed, describeAlternatives, withAlternatives } from "../describe.ts";
import { asRecorded } from "../answers/errors.ts";
import { type Model, placeOf, shortened } from "../models/model.ts";
import { cutShort } from "../shrink.ts";
import type {
  Blame,
  CounterExample,
  EventRef,
  History,
  Limits,
  Operation,
  Order,
  Refutation,
} from "../types.ts";
import { inShort } from "../value.ts";
import { findAlternatives, findFalseRefusals, findOtherAnswer } from "./alternatives.ts";
import { Budget, inTime } from "./budget.ts";
import { type Example, lastJudged, type Smallest, smallestInvalid } from "./counter-example.ts";
import type { Problem, Violation } from "./decide.ts";
import { describedMax, explain, explainDeadEnd, nameOf, objectName } from "./explain.ts";
import { failuresSeen } from "./failures.ts";
import { misfitOf, missedPut, plainBlame } from "./hindrance.ts";
import { changesLacking, longestOrder } from "./order.ts";
import { type Setting, settingOf } from "./setting.ts";

/** An object that has no order, with a plain mistake in it or with what a search has found. */
export interface Finding {
  readonly key: string | null;
  readonly whole: Problem;
  readonly found: Refutation | Violation;
}

/**
 * `failed` are the failed operations on the object. There is a summary where the proof says more than the
 * verdict did. The proof may visit as many states as the search for the verdict.
 */
export function counterExampleOf(
  model: Model,
  { key, whole, found }: Finding,
  failed: readonly Operation[],
  limits: Limits,
): { readonly counterExample: CounterExample; readonly summary: string | undefined } {
  const object = objectName(key, model.name);
  const { proof, why, ...rest } =
    "proof" in found
      ? plain(model, whole, found, object)
      : shrunk(model, whole, found, object, new Budget(limits));
  const operations = proof.toSorted((a, b) => a.invoked - b.invoked);
  const seen = inTime(() => failuresSeen(model, whole, operations, failed, new Budget(limits)));
  const refused = seen === "late" ? null : seen;
  const refusals = findFalseRefusals(model, whole, operations, new Budget(limits));
  const failures = [...(refused?.failures ?? []), ...refusals.map(asRecorded)];
  const alternatives = findAlternatives(model, whole, operations, rest.blame!.operation, new Budget(limits));
  const reason =
    refused !== null && rest.anomaly?.kind === "unexpected" && rest.anomaly.value !== null
      ? `found ${inShort(rest.anomaly.value!)}, which no successful operation had written by then`
      : rest.blame!.reason;
  const blame = withAlternatives({ ...rest.blame!, reason }, alternatives);
  // An order says itself what the model expects.
  const otherAnswers = alternatives
    .filter(({ access }) => access === "write" && rest.order === undefined)
    .flatMap((write) => {
      const answer = findOtherAnswer(write, model, whole, operations, new Budget(limits));
      return answer === undefined
        ? []
        : `The model would explain them if the ${nameOf(write)} had answered ${shortened(answer)}.`;
    });
  const counterExample = {
    operations,
    why: [
      ...why,
      ...describeAlternatives(blame, operations),
      ...otherAnswers,
      ...(refused?.why ?? []),
      ...refusals.map(describeRefusal),
    ],
    events: eventsOf(operations),
    ...rest,
    blame,
    ...(failures.length > 0 && { failures }),
  };
  return {
    counterExample,
    summary: refused?.summary ?? (model.isOpaque ? quoteAnswers(counterExample, object) : undefined),
  };
}

const quotedMax = 3;

/** The summary for a user's model, which has no plain mistakes with words of their own. */
function quoteAnswers(example: CounterExample, object: string): string | undefined {
  const answers = suspectsOf(example).map((suspect) => `“${asked(suspect)}: ${answered(suspect)}”`);
  if (answers.length > quotedMax) return undefined;
  return `Not linearizable: no order of the operations on ${object} explains ${listed(answers)}${answers.length > 1 ? " together" : ""}.`;
}

const describeRefusal = (refusal: Operation): string =>
  `The ${nameOf(refusal)} (${placeOf(refusal)}) ${misfitOf(refusal)}. If it took effect all the same, that explains these answers.`;

type Proof = Omit<Refutation, "summary">;

const leftOutOf = (whole: Problem, shown: History) =>
  whole.operations.length > shown.length && { leftOut: whole.operations.length - shown.length };

/** For a proof whose sentences do not speak of further operations. */
function ownOrder(setting: Setting): Order | null {
  const order = longestOrder(setting);
  return order?.others === undefined ? order : null;
}

/** A stale answer is plain without further operations, so it gets an order only if its own have one. */
function plain(model: Model, whole: Problem, refutation: Refutation, object: string): Proof {
  const { summary: _, ...found } = refutation;
  const { proof, anomaly, blame } = found;
  if (anomaly?.kind !== "stale") return found;
  const order = ownOrder(settingOf(model, whole, proof, blame!.operation, object));
  return { ...found, ...(order && { order }), ...leftOutOf(whole, proof) };
}

/** What a read lacks from before the last put was rightly replaced. So the example is made anew from that put. */
function smallestSinceLastPut(model: Model, whole: Problem, found: Violation, budget: Budget): Smallest {
  const smallest = smallestInvalid(model, whole, found, budget);
  if (smallest.example === null) return smallest;
  const { guilty, operations } = smallest.example;
  const put = missedPut(model, guilty, whole.operations);
  if (put === undefined || operations.includes(put)) return smallest;
  const witness = [put, guilty].map(({ id }) =>
    found.calls.findIndex(({ operation }) => operation.id === id),
  );
  const sincePut = smallestInvalid(model, whole, { ...found, witness }, budget);
  return sincePut.example === null ? smallest : sincePut;
}

function shrunk(model: Model, whole: Problem, found: Violation, object: string, budget: Budget): Proof {
  const { example, shortage } = smallestSinceLastPut(model, whole, found, budget);
  // A long example has no explanation, so it is of use only if it is the smallest.
  const isOfUse = example !== null && (example.operations.length <= describedMax || shortage === null);
  const proof = isOfUse
    ? explained(model, whole, example, object)
    : atContradiction(model, whole, found, object);
  return shortage === null ? proof : { ...proof, why: [...proof.why, cutShort[shortage]], isCutShort: true };
}

function explained(model: Model, whole: Problem, example: Example, object: string): Proof {
  const { operations: proof, part } = example;
  const setting = settingOf(model, part, proof, example.guilty.id, object);
  const compared = plainBlame(setting);
  // Further operations would only hide a plain mistake.
  const found = compared !== null && changesLacking(setting).length > 0 ? null : longestOrder(setting);
  const ids = new Set([...proof, ...(found?.others ?? [])].map(({ id }) => id));
  const isShown = ({ id }: Operation) => ids.has(id);
  const [operations, seen] = [whole.operations.filter(isShown), part.operations.filter(isShown)];
  const blame = compared ?? blameOf(setting, found);
  const told = {
    operations,
    seen,
    isWhole: example.isWhole,
    order: found,
    blame: found === null && (setting.hidden.length > 0 || proof.length === 1) ? blame : null,
  };
  return {
    proof,
    why: explain(model, told, whole.operations.length - operations.length, object),
    blame,
    ...(found && { order: found }),
    ...leftOutOf(whole, operations),
  };
}

const impassable = (guilty: Operation) =>
  `${misfitOf(guilty)}, and no order of the operations gets past its return`;

function blameOf({ object, shown, guilty }: Setting, order: Order | null): Blame {
  const element = guilty.f === "contains" ? guilty.input : undefined;
  const reason =
    order?.blocked[0]!.reason ??
    (shown.length === 1
      ? `${misfitOf(guilty)}: it fits no state that ${object} can have had by then`
      : impassable(guilty));
  return blamed(guilty, reason, null, element);
}

/** Where the search got stuck, for a violation without a short example. */
function atContradiction(model: Model, whole: Problem, found: Violation, object: string): Proof {
  const { calls, witness, deadEnd } = found;
  const seen = (deadEnd ? [...deadEnd.last, deadEnd.stuck] : witness).map((index) => calls[index]!.operation);
  const ids = new Set(seen.map(({ id }) => id));
  const operations = whole.operations.filter(({ id }) => ids.has(id));
  const guilty = deadEnd ? seen.at(-1)! : lastJudged(model, seen);
  const why = deadEnd
    ? explainDeadEnd(found, deadEnd, object)
    : explain(model, { operations, seen, isWhole: false, order: null, blame: null }, 0, object);
  const order = ownOrder(settingOf(model, found, operations, guilty.id, object));
  const isAbridged = operations.length < whole.operations.length;
  const partial = "The whole proof has more operations; only those at the contradiction are shown.";
  return {
    proof: operations,
    why: [...why, ...(isAbridged ? [partial] : [])],
    blame: blamed(guilty, order?.blocked[0]!.reason ?? impassable(guilty)),
    ...(order && { order }),
    ...(isAbridged && { isAbridged }),
  };
}

function eventsOf(operations: readonly Operation[]): readonly EventRef[] {
  const events = operations.flatMap((operation) => operation.events ?? []);
  return [...new Map(events.map((event) => [refKey(event), event])).values()];
}
