/** Joins the writes with which a program fills many keys into one step with one expectation, so the file stays short. */
import type { Action } from "../../scenario/schema.ts";
import type { TimedStep } from "./types.ts";

type Put = Extract<Action, { readonly name: "put" }>;

/** No person is as fast as this, so many times. */
const gapMsMax = 200;
const putsMin = 5;

/** `steps` are in the order of time. */
export function batched(steps: readonly TimedStep[]): TimedStep[] {
  const contexts = new Set(
    steps.flatMap(({ actions }) => actions.map(({ value }) => (value as Partial<Put["value"]>).context)),
  );
  const isPlain = (step: TimedStep) => isPlainPut(step) && !contexts.has(putOf(step).as);
  const runs: TimedStep[][] = [];
  for (const step of steps) {
    const run = runs.at(-1);
    if (run !== undefined && isPlain(run[0]!) && isPlain(step) && continues(run, step)) run.push(step);
    else runs.push([step]);
  }
  let count = 0;
  return runs.flatMap((run) => (run.length < putsMin ? run : [joined(run, `batch-${++count}`)]));
}

const putOf = ({ actions }: TimedStep) => (actions[0] as Put).value;

/** A put that succeeded, and that belongs to no session. */
function isPlainPut(step: TimedStep): boolean {
  const [expected] = step.expect ?? [];
  const succeeds = expected !== undefined && "operations" in expected && expected.operations.count === 1;
  const isPut = step.actions[0]!.name === "put" && putOf(step).client === undefined;
  return isPut && succeeds && expected.operations.outcome === "ok";
}

/** Writes of different keys do not depend on each other, so it does not matter that they overlapped. */
const continues = (run: readonly TimedStep[], step: TimedStep) =>
  step.at - run.at(-1)!.at <= gapMsMax && run.every((other) => putOf(other).key !== putOf(step).key);

function joined(run: readonly TimedStep[], client: string): TimedStep {
  const puts = run.map(putOf);
  return {
    at: run[0]!.at,
    actions: puts.map(({ as: _as, ...put }) => ({ name: "put", value: { ...put, client } })),
    request: {
      answeredAt: Math.max(...run.map(({ request }) => request!.answeredAt)),
      keys: puts.map(({ key }) => key),
    },
    expect: [{ operations: { client, outcome: "ok", count: run.length } }],
  };
}
